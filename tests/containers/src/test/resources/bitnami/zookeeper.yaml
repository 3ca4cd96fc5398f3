# Pods in the layout of Bitnami's ZooKeeper chart 13, with TLS and logins for clients and between the servers.
# The test replaces $IMAGE, and creates the secret "certificates". The limits of the probes are longer than the chart's.
apiVersion: v1
kind: Service
metadata: {name: zookeeper}
spec:
  selector: {app: zookeeper}
  ports: [{name: tls, port: 3181}]
---
apiVersion: v1
kind: Service
metadata: {name: zookeeper-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: zookeeper}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zookeeper}
spec:
  replicas: 3
  serviceName: zookeeper-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zookeeper}}
  template:
    metadata: {labels: {app: zookeeper}}
    spec:
      securityContext: {fsGroup: 1001}
      initContainers:
        - name: init
          image: $IMAGE
          securityContext: &restricted
            {runAsUser: 1001, runAsGroup: 1001, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          command:
            - bash
            - -ec
            - |
              cd /opt/bitnami/zookeeper/config/certs/client
              openssl pkcs12 -export -in /certificates/server.pem -passout pass:store-secret -out zookeeper.keystore.jks
              keytool -importcert -noprompt -file /certificates/trusted.pem -storepass store-secret -keystore zookeeper.truststore.jks
          volumeMounts:
            - {name: certificates, mountPath: /certificates}
            - {name: stores, mountPath: /opt/bitnami/zookeeper/config/certs/client}
      containers:
        - name: server
          image: $IMAGE
          securityContext: *restricted
          command:
            - bash
            - -ec
            - ZOO_SERVER_ID=$((${HOSTNAME##*-} + 1)) exec /entrypoint.sh /run.sh
          env:
            - {name: ZOO_DATA_LOG_DIR, value: ""}
            - {name: ZOO_PORT_NUMBER, value: "2181"}
            - {name: ZOO_TICK_TIME, value: "2000"}
            - {name: ZOO_INIT_LIMIT, value: "10"}
            - {name: ZOO_SYNC_LIMIT, value: "5"}
            - {name: ZOO_PRE_ALLOC_SIZE, value: "65536"}
            - {name: ZOO_SNAPCOUNT, value: "100000"}
            - {name: ZOO_MAX_CLIENT_CNXNS, value: "60"}
            - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr, mntr, ruok"}
            - {name: ZOO_LISTEN_ALLIPS_ENABLED, value: "no"}
            - {name: ZOO_AUTOPURGE_INTERVAL, value: "1"}
            - {name: ZOO_AUTOPURGE_RETAIN_COUNT, value: "10"}
            - {name: ZOO_MAX_SESSION_TIMEOUT, value: "40000"}
            - {name: ZOO_ADMIN_SERVER_PORT_NUMBER, value: "8080"}
            - {name: ZOO_HEAP_SIZE, value: "128"}
            - {name: ZOO_LOG_LEVEL, value: ERROR}
            - {name: JVMFLAGS, value: -XX:TieredStopAtLevel=1 -Dzookeeper.ssl.quorum.hostnameVerification=false}
            - name: ZOO_SERVERS
              value: >-
                zookeeper-0.zookeeper-headless.default.svc.cluster.local:2888:3888::1
                zookeeper-1.zookeeper-headless.default.svc.cluster.local:2888:3888::2
                zookeeper-2.zookeeper-headless.default.svc.cluster.local:2888:3888::3
            - {name: ALLOW_ANONYMOUS_LOGIN, value: "no"}
            - {name: ZOO_ENABLE_AUTH, value: "yes"}
            - {name: ZOO_CLIENT_USER, value: kafka}
            - {name: ZOO_CLIENT_PASSWORD, value: kafka-secret}
            - {name: ZOO_SERVER_USERS, value: kafka}
            - {name: ZOO_SERVER_PASSWORDS, value: kafka-secret}
            - {name: ZOO_ENABLE_QUORUM_AUTH, value: "yes"}
            - {name: ZOO_QUORUM_LEARNER_USER, value: peer}
            - {name: ZOO_QUORUM_LEARNER_PASSWORD, value: peer-secret}
            - {name: ZOO_QUORUM_SERVER_USERS, value: peer}
            - {name: ZOO_QUORUM_SERVER_PASSWORDS, value: peer-secret}
            - {name: ZOO_TLS_PORT_NUMBER, value: "3181"}
            - {name: ZOO_TLS_CLIENT_ENABLE, value: "true"}
            - {name: ZOO_TLS_CLIENT_AUTH, value: need}
            - {name: ZOO_TLS_CLIENT_KEYSTORE_FILE, value: /opt/bitnami/zookeeper/config/certs/client/zookeeper.keystore.jks}
            - {name: ZOO_TLS_CLIENT_KEYSTORE_PASSWORD, value: store-secret}
            - {name: ZOO_TLS_CLIENT_TRUSTSTORE_FILE, value: /opt/bitnami/zookeeper/config/certs/client/zookeeper.truststore.jks}
            - {name: ZOO_TLS_CLIENT_TRUSTSTORE_PASSWORD, value: store-secret}
            - {name: ZOO_TLS_QUORUM_ENABLE, value: "true"}
            - {name: ZOO_TLS_QUORUM_CLIENT_AUTH, value: need}
            - {name: ZOO_TLS_QUORUM_KEYSTORE_FILE, value: /opt/bitnami/zookeeper/config/certs/quorum/zookeeper.keystore.jks}
            - {name: ZOO_TLS_QUORUM_KEYSTORE_PASSWORD, value: store-secret}
            - {name: ZOO_TLS_QUORUM_TRUSTSTORE_FILE, value: /opt/bitnami/zookeeper/config/certs/quorum/zookeeper.truststore.jks}
            - {name: ZOO_TLS_QUORUM_TRUSTSTORE_PASSWORD, value: store-secret}
          readinessProbe: &health
            exec: {command: [/bin/bash, -ec, ZOO_HC_TIMEOUT=20 /opt/bitnami/scripts/zookeeper/healthcheck.sh]}
            periodSeconds: 5
            timeoutSeconds: 30
            failureThreshold: 60
          livenessProbe: *health
          volumeMounts:
            - {name: data, mountPath: /bitnami/zookeeper}
            - {name: empty, mountPath: /tmp, subPath: tmp}
            - {name: empty, mountPath: /opt/bitnami/zookeeper/conf, subPath: conf}
            - {name: empty, mountPath: /opt/bitnami/zookeeper/logs, subPath: logs}
            - {name: stores, mountPath: /opt/bitnami/zookeeper/config/certs/client, readOnly: true}
            - {name: stores, mountPath: /opt/bitnami/zookeeper/config/certs/quorum, readOnly: true}
      volumes:
        - {name: certificates, secret: {secretName: certificates, defaultMode: 0400}}
        - {name: empty, emptyDir: {}}
        - {name: stores, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
