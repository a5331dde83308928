# Reads the meters of three nodes: prometheus --config.file=prometheus.yml
global:
  # With these intervals an outage is an alert within 20 seconds.
  scrape_interval: 3s
  evaluation_interval: 3s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: pando
    # Nodes that other machines reach need a token, see docs/operate/observing.md:
    # authorization:
    #   credentials_file: token
    static_configs:
      - targets: ["127.0.0.1:8081", "127.0.0.1:8082", "127.0.0.1:8083"]
