# The `pando` command, with a Java runtime that has only what it needs. Build the image in the folder that
# pando-VERSION.tar.gz unpacks to:
#
#     docker build -t pando -f examples/Dockerfile .

FROM eclipse-temurin:25-jdk AS jdk
# Imports need jdk.localedata for the names of months, and jdk.charsets for the rarer encodings.
RUN jlink --output /opt/java --no-header-files --no-man-pages --add-modules java.se,jdk.httpserver,jdk.charsets,jdk.jcmd,jdk.localedata,jdk.management,jdk.net,jdk.unsupported

FROM debian:stable-slim
COPY --from=jdk /opt/java /opt/java
COPY lib /opt/pando
# Any user without rights will do; Kubernetes wants a number to see that it is not root.
USER 10001:10001
WORKDIR /tmp
ENTRYPOINT ["/opt/java/bin/java", "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", "-Djdk.serialFilter=!*", "--add-opens=java.base/java.lang=ALL-UNNAMED", "--enable-native-access=ALL-UNNAMED", "-cp", "/opt/pando/*", "dev.pando.cli.Main"]
