# Two images (ADR 75). The context is a checkout, or an unpacked archive with --build-arg BUILD_IMAGE=debian:13.8-slim.
#
#   docker build --target node -t kaptan-node:0.1.0 .    a whole cluster in one container
#   docker build -t kaptan .                             one of the five services, which the container's command selects
#
# docker-compose.yml builds the second one with RUNTIME_IMAGE=node-base, so that its node agent can run Pods (ADR 136).
# The kaptan command builds the first one through the Engine API, so this file uses no BuildKit syntax.
# The native executable passes itself as bin/kaptan, and sets NATIVE. Its image has no Java.
ARG BUILD_IMAGE=maven:3-eclipse-temurin-25
ARG NODE_BASE_IMAGE=debian:13.8-slim
ARG RUNTIME_IMAGE=eclipse-temurin:25-jre

FROM ${NODE_BASE_IMAGE} AS java
ARG NATIVE
RUN if [ -n "$NATIVE" ]; then exec mkdir /runtime; fi \
    && mkdir -p /usr/share/man/man1 && apt-get update -qq && apt-get install -y -qq --no-install-recommends openjdk-25-jdk-headless \
    && jlink --add-modules java.se,jdk.charsets,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs \
        --no-header-files --no-man-pages --exclude-files="**.debuginfo" --generate-cds-archive --output /runtime \
    && cp --remove-destination /etc/ssl/certs/java/cacerts /runtime/lib/security/cacerts \
    && rm -rf /runtime/lib/server/classes_nocoops*.jsa /usr/lib/jvm /var/lib/apt/lists/* /var/cache/apt/*

FROM ${NODE_BASE_IMAGE} AS node-base
# Debian stable keeps these versions, and adds only fixes to them.
ARG ENGINE_PACKAGES="containerd=1.7.24* runc=1.1.15* containernetworking-plugins=1.1.1* iptables=1.8.11* nftables=1.1.3*"
RUN apt-get update -qq && apt-get install -y -qq --no-install-recommends $ENGINE_PACKAGES ca-certificates iproute2 socat tini \
    && find /usr/lib/cni -type f ! -name bridge ! -name host-local ! -name loopback ! -name portmap -delete \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /etc/containerd /etc/cni \
        /usr/bin/containerd-stress /usr/lib/containerd /usr/sbin/fs-idmap /usr/sbin/memfd-bind /usr/sbin/pidfd-kill /usr/sbin/recvtty /usr/sbin/remap-rootfs \
        /usr/sbin/sd-helper /usr/sbin/seccompagent
# Some Docker releases cannot copy files to or from a container that has a mount below an absolute link.
RUN ln -sfn ../run /var/run
COPY --from=java /runtime /opt/kaptan/runtime
ENV PATH=/opt/kaptan/bin:/opt/kaptan/runtime/bin:$PATH LANG=C.UTF-8

FROM ${BUILD_IMAGE} AS distribution
WORKDIR /src
COPY . .
RUN if [ -e pom.xml ]; then tools/build cli && cd cli/target/kaptan; fi \
    && mkdir -p /kaptan lib postgresql && cp -r bin image lib postgresql /kaptan && chmod -R a+rX /kaptan && chmod 755 /kaptan/bin/* /kaptan/image/*-entrypoint

FROM node-base AS node
COPY --from=distribution /kaptan/bin /opt/kaptan/bin
COPY --from=distribution /kaptan/lib /opt/kaptan/lib
ENV XDG_DATA_HOME=/data XDG_CACHE_HOME=/var/cache KAPTAN_NODE_CONTAINER=true
ARG NATIVE
RUN if [ -n "$NATIVE" ]; then kaptan version; else kaptan version && { kaptan create-cache || true; }; fi
COPY --from=distribution /kaptan/image /opt/kaptan/image
LABEL dev.kaptan.role=node
VOLUME /data
EXPOSE 6443
ENTRYPOINT ["tini", "--", "/opt/kaptan/image/node-entrypoint"]
CMD ["up"]

FROM ${RUNTIME_IMAGE} AS service
COPY --from=distribution /kaptan/lib /opt/kaptan/lib
COPY --from=distribution /kaptan/postgresql /opt/kaptan/postgresql
COPY --from=distribution /kaptan/image/jvm.options /kaptan/image/service-* /opt/kaptan/image/
ARG TRAINING_SECONDS=600
ARG OWN_CACHES=true
RUN sh /opt/kaptan/image/service-training "$TRAINING_SECONDS" "$OWN_CACHES"
COPY --from=distribution /kaptan/image /opt/kaptan/image
ENTRYPOINT ["/opt/kaptan/image/service-entrypoint"]
CMD ["dev.kaptan.cli.Main", "--help"]
