FROM eclipse-temurin:25-jre
WORKDIR /opt/finance
COPY target/finance.jar .
USER 10001:10001
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=60", "-XX:+ExitOnOutOfMemoryError", "-jar", "finance.jar"]
