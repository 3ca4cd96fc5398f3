# Images that replace those of Apache, Confluent and Bitnami in compose files: docs/deploy/containers.md.
#
#   mvn -B package -DskipTests
#   docker build -t barnabas -f scripts/container/Dockerfile .
#   docker build -t barnabas-zookeeper --target zookeeper -f scripts/container/Dockerfile .
#
# Other targets are schema-registry, connect, plugins: a broker that can run third-party plugins, and s3: a broker with the AWS SDK.

FROM eclipse-temurin:17-jre-jammy AS broker
RUN apt-get update \
 && apt-get install -y --no-install-recommends curl netcat-openbsd openssl procps \
 && rm -rf /var/lib/apt/lists/*
# The version of the tarball. For another one, pass --build-arg version=VERSION.
ARG version=1.0.0
# One step installs the release, because a later step that moves or changes its files would store them again.
# A clone may lack the execute bits, or be writable for all. "-cds" makes the archives that let the JVM start faster.
RUN --mount=source=scripts,target=/mnt \
    mkdir /opt/barnabas \
 && tar -xzf /mnt/distribution/target/barnabas-$version.tar.gz -C /opt/barnabas --strip-components=1 --no-same-owner \
 && cp -r /mnt/container /opt/barnabas/ \
 && chmod -R go-w /opt/barnabas \
 && chmod -R a+x /opt/barnabas/container/install /opt/barnabas/container/run /opt/barnabas/container/bin \
 && useradd --uid 1000 appuser \
 && /opt/barnabas/container/install /opt/barnabas \
 && /opt/barnabas/bin/kafka-run-class.sh -cds \
 && chmod -R a+rX /opt/barnabas
LABEL org.opencontainers.image.title="Barnabas" \
      org.opencontainers.image.description="An event-streaming broker that speaks Apache Kafka's protocol, with ZooKeeper" \
      org.opencontainers.image.version="$version" \
      org.opencontainers.image.ref.name="barnabas" \
      org.opencontainers.image.licenses="Apache-2.0"
ENV KAFKA_HOME=/opt/barnabas
EXPOSE 9092
# Volumes for ZooKeeper's two folders would hide the data in a volume that the user mounts at their parent.
VOLUME /var/lib/kafka/data /var/lib/zookeeper
CMD ["/etc/confluent/docker/run"]

# The official ZooKeeper image needs no variables, so the role has to come from the image.
FROM broker AS zookeeper
ENV BARNABAS_ROLE=zookeeper
EXPOSE 2181 2888 3888
# Compose passes the anonymous volumes of cp-zookeeper on only to an image with the same paths.
VOLUME /var/lib/zookeeper/data /var/lib/zookeeper/log

FROM broker AS schema-registry
ENV BARNABAS_ROLE=schema-registry
EXPOSE 8081

# The jars of large components are not in the tarball. "tables" has connectors for databases.
FROM maven:3.9-eclipse-temurin-17 AS components
ARG components="connect tables"
COPY --from=broker /opt/barnabas /opt/barnabas
RUN for component in $components; do /opt/barnabas/bin/install-component.sh $component || exit 1; done

FROM broker AS connect
COPY --from=components /opt/barnabas/components /opt/barnabas/components
ENV BARNABAS_ROLE=connect
EXPOSE 8083

FROM maven:3.9-eclipse-temurin-17 AS plugin-jars
COPY --from=broker /opt/barnabas /opt/barnabas
RUN /opt/barnabas/bin/install-component.sh plugins

FROM broker AS plugins
COPY --from=plugin-jars /opt/barnabas/components /opt/barnabas/components

FROM maven:3.9-eclipse-temurin-17 AS s3-jars
COPY --from=broker /opt/barnabas /opt/barnabas
RUN /opt/barnabas/bin/install-component.sh s3

FROM broker AS s3
COPY --from=s3-jars /opt/barnabas/components /opt/barnabas/components

FROM broker
