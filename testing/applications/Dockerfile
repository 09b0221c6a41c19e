# The context has an application's jars and scripts. Like the official images, it does not run as root.
FROM eclipse-temurin:25-jre
RUN useradd --uid 9999 application
COPY lib /opt/lib
COPY bin /usr/local/bin
COPY java.options /opt/
ENV CLASSPATH=/opt/lib/* JDK_JAVA_OPTIONS=@/opt/java.options
USER 9999
WORKDIR /tmp
ENTRYPOINT ["entrypoint"]
