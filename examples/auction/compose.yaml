# Three instances and PostgreSQL on one machine. README.md has the commands.
name: auction

x-instance: &instance
  build: .
  restart: unless-stopped
  mem_limit: 768m
  # See application-container.properties.
  stop_grace_period: 90s
  depends_on:
    postgres:
      condition: service_healthy
  environment:
    SPRING_DATASOURCE_URL: jdbc:postgresql://postgres/auction
    SPRING_DATASOURCE_USERNAME: auction
    PANDO_EXPECTEDNODES: "3"
  secrets:
    - source: password
      target: /etc/auction/spring.datasource.password
  networks:
    default:
      # Prometheus finds all instances under this name.
      aliases: [auction-instances]
  healthcheck:
    # Needs no curl in the image.
    test:
      - CMD
      - bash
      - -c
      - |
        exec 3<>/dev/tcp/127.0.0.1/8080
        printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3
        head -n 1 <&3 | grep -q ' 200 '
    interval: 5s
    start_period: 5m

services:
  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: auction
      POSTGRES_PASSWORD_FILE: /run/secrets/password
    secrets: [password]
    volumes: ["data:/var/lib/postgresql/data"]
    healthcheck:
      # By TCP, which the server does not listen on while it creates the database.
      test: ["CMD", "pg_isready", "--host", "127.0.0.1", "--username", "auction"]
      interval: 2s
      start_period: 60s

  auction1:
    <<: *instance
    ports: ["127.0.0.1:8081:8080"]

  auction2:
    <<: *instance
    ports: ["127.0.0.1:8082:8080"]

  auction3:
    <<: *instance
    ports: ["127.0.0.1:8083:8080"]

# The users of the containers must be able to read this file.
secrets:
  password:
    file: secrets/password

volumes:
  data:
