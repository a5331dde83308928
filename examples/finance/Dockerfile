FROM eclipse-temurin:25-jre
WORKDIR /opt/finance
COPY target/lib lib
COPY target/classes classes
USER 10001:10001
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", "--add-opens=java.base/java.lang=ALL-UNNAMED", "-cp", "classes:lib/*", "finance.Finance"]
