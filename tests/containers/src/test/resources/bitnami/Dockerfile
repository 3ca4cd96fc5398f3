# Stands in for bitnami/kafka and bitnami/zookeeper, which tests cannot pull: Apache's jars in libs/, and a small start script.
# Of our image, only Java and the system's packages remain.
FROM barnabas:broker
RUN rm -r /opt/barnabas /opt/bitnami /entrypoint.sh /run.sh && mkdir -p /opt/bitnami/scripts/zookeeper
COPY libs /opt/bitnami/libs
COPY apache /opt/bitnami/apache
RUN chmod -R a+rx /opt/bitnami \
 && ln -s /usr/bin/env /entrypoint.sh \
 && ln -s /opt/bitnami/apache /run.sh \
 && ln -s /opt/bitnami/apache /opt/bitnami/scripts/zookeeper/healthcheck.sh
USER 1001
CMD ["/run.sh"]
