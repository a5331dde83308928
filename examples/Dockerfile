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
# The JVM ignores a cache if the jars come in another order, and a wildcard has that of the file system. So this file
# lists them. The wildcard at its end finds the jars that a derived image adds.
RUN printf -- '-cp "%s/opt/pando/*"\n' "$(printf '%s:' /opt/pando/*.jar)" >/opt/pando/classpath
# An ahead-of-time cache (JEP 483) shortens the start. Create it again if you replace a jar in a derived image: JDK
# 25.0.3 and older would run the cached classes. Without cached adapters it has no machine code for this processor.
RUN /opt/java/bin/java -Xmx512m -XX:AOTCacheOutput=/opt/pando/pando.aot -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching --add-opens=java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED -cp "$(printf '%s:' /opt/pando/*.jar | sed 's/:$//')" dev.pando.cli.serve.TrainingRun
# Any user without rights will do; Kubernetes wants a number to see that it is not root.
USER 10001:10001
WORKDIR /tmp
# JAVA_OPTS comes last, so that it overrides the other options. With exec, the JVM receives the signals.
ENTRYPOINT ["bash", "-fc", "exec /opt/java/bin/java -XX:AOTCache=/opt/pando/pando.aot -Xlog:aot*=off,cds*=off -XX:MaxRAMPercentage=70 -XX:+ExitOnOutOfMemoryError -Djdk.serialFilter=!* -Djdk.virtualThreadScheduler.minRunnable=2 --add-opens=java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED $JAVA_OPTS @/opt/pando/classpath dev.pando.cli.Main \"$@\"", "pando"]
