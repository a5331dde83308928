# mvn package && docker build -t auction .

FROM eclipse-temurin:25-jre AS unpacked
COPY target/auction.jar /tmp/auction.jar
RUN java -Djarmode=tools -jar /tmp/auction.jar extract --destination /opt/auction

FROM eclipse-temurin:25-jre
# The libraries change less often than the application, so they have a layer of their own.
COPY --from=unpacked /opt/auction/lib /opt/auction/lib
COPY --from=unpacked /opt/auction/auction.jar /opt/auction/auction.jar
# Kubernetes needs a number to see that the user is not root.
USER 10001:10001
WORKDIR /opt/auction
# JAVA_OPTS comes last, so that it overrides the other options. With exec, the JVM receives the signals.
ENTRYPOINT ["bash", "-fc", "exec java -Dspring.profiles.include=container -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -Djdk.serialFilter=!* -Djdk.virtualThreadScheduler.minRunnable=2 --add-opens=java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED $JAVA_OPTS -jar auction.jar \"$@\"", "auction"]
