# Scrapes a Spring Boot application: the auction example, in Docker Compose or Kubernetes.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: pando-auction
    metrics_path: /actuator/prometheus
    dns_sd_configs:
      # From another namespace, write auction-instances.NAMESPACE.svc.
      - names: [auction-instances]
        type: A
        port: 8090
        refresh_interval: 5s
