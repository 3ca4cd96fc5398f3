# Pods in the layout of Bitnami's Kafka charts 24 to 31, with SASL and ACLs, and with TLS and a login to ZooKeeper.
# The test replaces $IMAGE, and creates the secret "certificates". The limits of the probes are longer than the chart's.
apiVersion: v1
kind: Service
metadata: {name: kafka-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka}
data:
  server.properties: |
    listeners=CLIENT://:9092,INTERNAL://:9094
    advertised.listeners=CLIENT://POD.kafka-headless.default.svc.cluster.local:9092,INTERNAL://POD.kafka-headless.default.svc.cluster.local:9094
    listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT
    inter.broker.listener.name=INTERNAL
    log.dir=/bitnami/kafka/data
    logs.dir=/opt/bitnami/kafka/logs
    sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
    sasl.mechanism.inter.broker.protocol=PLAIN
    listener.name.client.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="admin-secret";
    listener.name.client.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    listener.name.internal.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
        username="broker" password="broker-secret" user_broker="broker-secret";
    listener.name.internal.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
        username="broker" password="broker-secret";
    zookeeper.connect=zookeeper:3181
    sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="kafka" password="kafka-secret";
    zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
    zookeeper.ssl.client.enable=true
    zookeeper.ssl.hostnameVerification=true
    zookeeper.ssl.keystore.location=/opt/bitnami/kafka/config/certs/zookeeper.keystore.jks
    zookeeper.ssl.keystore.password=test-password
    zookeeper.ssl.truststore.location=/opt/bitnami/kafka/config/certs/zookeeper.truststore.jks
    zookeeper.ssl.truststore.password=test-password
    # The user's extraConfig
    authorizer.class.name=kafka.security.authorizer.AclAuthorizer
    super.users=User:admin;User:broker
    zookeeper.set.acl=true
    zookeeper.session.timeout.ms=40000
    min.insync.replicas=2
    log.cleaner.dedupe.buffer.size=8388608
  kafka_jaas.conf: |
    Client { org.apache.kafka.common.security.plain.PlainLoginModule required username="kafka" password="kafka-secret"; };
  log4j.properties: |
    log4j.rootLogger=INFO, own
    log4j.appender.own=org.apache.log4j.ConsoleAppender
    log4j.appender.own.layout=org.apache.log4j.PatternLayout
    log4j.appender.own.layout.ConversionPattern=%d %p %m%n
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 3
  serviceName: kafka-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      securityContext: {fsGroup: 1001}
      terminationGracePeriodSeconds: 120
      initContainers:
        - name: init
          image: $IMAGE
          securityContext: &restricted
            {runAsUser: 1001, runAsGroup: 1001, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          # Like the chart, it needs rev and awk, and takes the id from the volume if that has one.
          command:
            - bash
            - -ec
            - |
              id=$((100 + $(rev <<< "$HOSTNAME" | cut -d - -f 1)))
              [ ! -f /bitnami/kafka/data/meta.properties ] || id=$(awk -F = '/broker.id/ {print $2}' /bitnami/kafka/data/meta.properties)
              { sed "s/POD/$HOSTNAME/g" /templates/server.properties; echo "broker.id=$id"; } > /config/server.properties
              cp /templates/kafka_jaas.conf /config/
              cp /certificates/server.jks /certs/zookeeper.keystore.jks
              cp /certificates/trusted.jks /certs/zookeeper.truststore.jks
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
            - {name: templates, mountPath: /templates}
            - {name: certificates, mountPath: /certificates}
            - {name: config, mountPath: /config}
            - {name: stores, mountPath: /certs}
      containers:
        - name: server
          image: $IMAGE
          securityContext: *restricted
          env:
            - {name: BITNAMI_DEBUG, value: "false"}
            - {name: KAFKA_HEAP_OPTS, value: -Xmx256m -XX:TieredStopAtLevel=1}
            - {name: KAFKA_ZOOKEEPER_BOOTSTRAP_SCRAM_USERS, value: "true"}
            - {name: KAFKA_CLIENT_USERS, value: admin}
            - {name: KAFKA_CLIENT_PASSWORDS, value: admin-secret}
            - {name: KAFKA_INTER_BROKER_USER, value: broker}
            - {name: KAFKA_INTER_BROKER_PASSWORD, value: broker-secret}
            - {name: JMX_PORT, value: "5555"}
          livenessProbe: {exec: {command: [pgrep, -f, kafka]}, timeoutSeconds: 30}
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2, timeoutSeconds: 30}
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
            - {name: logs, mountPath: /opt/bitnami/kafka/logs}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /opt/bitnami/kafka/config/server.properties, subPath: server.properties}
            - {name: config, mountPath: /opt/bitnami/kafka/config/kafka_jaas.conf, subPath: kafka_jaas.conf}
            - {name: templates, mountPath: /opt/bitnami/kafka/config/log4j.properties, subPath: log4j.properties}
            - {name: stores, mountPath: /opt/bitnami/kafka/config/certs, readOnly: true}
      volumes:
        - {name: templates, configMap: {name: kafka}}
        - {name: certificates, secret: {secretName: certificates, defaultMode: 0400}}
        - {name: config, emptyDir: {}}
        - {name: stores, emptyDir: {}}
        - {name: logs, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
