# A pod in the layout of Bitnami's Kafka charts 20 to 23, with SASL_SSL, and with TLS and a login to ZooKeeper. A job in the layout
# of the charts' provisioning creates a topic. The test replaces $IMAGE, and creates the secret "certificates".
apiVersion: v1
kind: Service
metadata: {name: kafka-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka-headless
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      securityContext: {fsGroup: 1001}
      containers:
        - name: server
          image: $IMAGE
          securityContext: {runAsUser: 1001, runAsNonRoot: true, allowPrivilegeEscalation: false}
          # Like the chart, it writes into the installation.
          command:
            - bash
            - -ec
            - |
              certs=/opt/bitnami/kafka/config/certs
              mkdir -p $certs
              openssl pkcs8 -topk8 -nocrypt -in /certificates/server.pem -out $certs/kafka.keystore.key
              openssl x509 -in /certificates/server.pem -out $certs/kafka.keystore.pem
              cp /certificates/trusted.pem $certs/kafka.truststore.pem
              cp /certificates/server.jks $certs/zookeeper.keystore.jks
              cp /certificates/trusted.jks $certs/zookeeper.truststore.jks
              export KAFKA_TLS_TRUSTSTORE_FILE=$certs/kafka.truststore.pem KAFKA_ZOOKEEPER_TLS_TRUSTSTORE_FILE=$certs/zookeeper.truststore.jks
              KAFKA_CFG_BROKER_ID=${HOSTNAME##*-} exec /entrypoint.sh /run.sh
          env:
            - {name: KAFKA_ENABLE_KRAFT, value: "false"}
            - {name: KAFKA_VOLUME_DIR, value: /bitnami/kafka}
            - {name: KAFKA_LOG_DIR, value: /opt/bitnami/kafka/logs}
            - {name: KAFKA_HEAP_OPTS, value: -Xmx256m -XX:TieredStopAtLevel=1}
            - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/opt/bitnami/kafka/config/kafka_jaas.conf}
            - {name: ALLOW_PLAINTEXT_LISTENER, value: "yes"}
            - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: INTERNAL}
            - {name: KAFKA_CFG_LISTENERS, value: "INTERNAL://:9093,CLIENT://:9092"}
            - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "INTERNAL://kafka-0.kafka-headless:9093,CLIENT://kafka-0.kafka-headless:9092"}
            - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:SASL_SSL,CLIENT:SASL_SSL"}
            - {name: KAFKA_CFG_SASL_ENABLED_MECHANISMS, value: "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"}
            - {name: KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: PLAIN}
            - {name: KAFKA_CLIENT_USERS, value: app}
            - {name: KAFKA_CLIENT_PASSWORDS, value: app-secret}
            - {name: KAFKA_INTER_BROKER_USER, value: admin}
            - {name: KAFKA_INTER_BROKER_PASSWORD, value: admin-secret}
            - {name: KAFKA_TLS_TYPE, value: PEM}
            - {name: KAFKA_TLS_CLIENT_AUTH, value: none}
            - {name: KAFKA_CERTIFICATE_PASSWORD, value: ""}
            - {name: KAFKA_CFG_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM, value: https}
            - {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "zookeeper:3181/kafka"}
            - {name: KAFKA_ZOOKEEPER_PROTOCOL, value: SASL_SSL}
            - {name: KAFKA_ZOOKEEPER_USER, value: kafka}
            - {name: KAFKA_ZOOKEEPER_PASSWORD, value: kafka-secret}
            - {name: KAFKA_ZOOKEEPER_TLS_TYPE, value: JKS}
            - {name: KAFKA_ZOOKEEPER_TLS_VERIFY_HOSTNAME, value: "true"}
            - {name: KAFKA_ZOOKEEPER_TLS_KEYSTORE_PASSWORD, value: test-password}
            - {name: KAFKA_ZOOKEEPER_TLS_TRUSTSTORE_PASSWORD, value: test-password}
            - {name: KAFKA_CFG_LOG_DIRS, value: /bitnami/kafka/data}
            - {name: KAFKA_CFG_LOG_FLUSH_INTERVAL_MESSAGES, value: "10000"}
            - {name: KAFKA_CFG_LOG_FLUSH_INTERVAL_MS, value: "1000"}
            - {name: KAFKA_CFG_DELETE_TOPIC_ENABLE, value: "false"}
            - {name: KAFKA_CFG_AUTHORIZER_CLASS_NAME, value: ""}
            - {name: KAFKA_CFG_ALLOW_EVERYONE_IF_NO_ACL_FOUND, value: "true"}
            - {name: KAFKA_CFG_SUPER_USERS, value: "User:admin"}
          readinessProbe: &port {tcpSocket: {port: 9092}, periodSeconds: 2, timeoutSeconds: 30, failureThreshold: 300}
          livenessProbe: *port
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
            - {name: logs, mountPath: /opt/bitnami/kafka/logs}
            - {name: certificates, mountPath: /certificates}
      volumes:
        - {name: certificates, secret: {secretName: certificates, defaultMode: 0400}}
        - {name: logs, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: provisioning}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: job
          image: $IMAGE
          securityContext: {runAsUser: 1001}
          command:
            - bash
            - -ec
            - |
              wait-for-port --host=kafka-0.kafka-headless --state=inuse --timeout=600 9092
              . /opt/bitnami/scripts/libkafka.sh
              settings=/opt/bitnami/kafka/config/client.properties
              touch $settings
              add() { kafka_common_conf_set $settings "$@"; }
              add security.protocol SASL_SSL
              add ssl.truststore.type PEM
              add ssl.truststore.location /certificates/trusted.pem
              add sasl.mechanism SCRAM-SHA-512
              is_empty_value "" && add sasl.jaas.config \
                'org.apache.kafka.common.security.scram.ScramLoginModule required username="app" password="app-secret";'
              /opt/bitnami/kafka/bin/kafka-topics.sh --bootstrap-server kafka-0.kafka-headless:9092 \
                --command-config $settings --create --topic orders
          volumeMounts:
            - {name: certificates, mountPath: /certificates}
      volumes:
        - {name: certificates, secret: {secretName: certificates}}
