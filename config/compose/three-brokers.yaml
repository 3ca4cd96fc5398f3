# Three brokers and three ZooKeeper servers. One of each may stop. docs/deploy/containers.md says how to build the image.
#
#   docker compose -f config/compose/three-brokers.yaml up --wait
#   docker compose -f config/compose/three-brokers.yaml stop broker-2     watch the console; "up --wait" brings it back
#   docker compose -f config/compose/three-brokers.yaml down              keeps the data; "down --volumes" deletes them
#
#               on this machine                                  in a service that you add
#   brokers     127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094     broker-1:19092,broker-2:19092,broker-3:19092
#   console     http://127.0.0.1:8090, or 8091 and 8092
#
# There are no logins, so only this machine can reach the ports of the brokers, and only these containers reach ZooKeeper.
name: barnabas-cluster

# By default, Docker keeps all the output of a container.
x-logging: &logging
  driver: json-file
  options: {max-size: 100m, max-file: "5"}

x-zookeeper: &zookeeper
  image: barnabas
  logging: *logging
  healthcheck:
    test: zkServer.sh status
    interval: 2s
    start_period: 5m

x-zookeeper-settings: &zookeeper-settings
  ZOOKEEPER_SERVERS: zookeeper-1:2888:3888;zookeeper-2:2888:3888;zookeeper-3:2888:3888
  # It would log every health check.
  ZOOKEEPER_LOG4J_LOGGERS: org.apache.zookeeper.server.NIOServerCnxn=WARN

x-broker: &broker
  image: barnabas
  logging: *logging
  # Also for "down": ZooKeeper stops last, because a broker needs it to hand over its partitions.
  depends_on:
    zookeeper-1: {condition: service_healthy}
    zookeeper-2: {condition: service_healthy}
    zookeeper-3: {condition: service_healthy}
  healthcheck:
    test: curl --silent --fail localhost:8090/caught-up
    interval: 2s
    start_period: 5m
  # Docker kills a container after 10 seconds by default. The next start would have to recover the logs.
  stop_grace_period: 2m

# KAFKA_ABC_DEF sets abc.def.
x-broker-settings: &broker-settings
  KAFKA_ZOOKEEPER_CONNECT: zookeeper-1:2181,zookeeper-2:2181,zookeeper-3:2181
  # Other containers know a broker by another address than this machine, so it has two listeners.
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,HOST:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
  # Each broker has a copy of every record, and two of them have it before a write is acknowledged.
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_NUM_PARTITIONS: 3
  BARNABAS_HTTP_LISTENER: ":8090"
  BARNABAS_HTTP_ACTIONS: "true"

services:
  zookeeper-1:
    <<: *zookeeper
    environment:
      <<: *zookeeper-settings
      ZOOKEEPER_SERVER_ID: 1
    volumes: ["zookeeper-1:/var/lib/zookeeper"]

  zookeeper-2:
    <<: *zookeeper
    environment:
      <<: *zookeeper-settings
      ZOOKEEPER_SERVER_ID: 2
    volumes: ["zookeeper-2:/var/lib/zookeeper"]

  zookeeper-3:
    <<: *zookeeper
    environment:
      <<: *zookeeper-settings
      ZOOKEEPER_SERVER_ID: 3
    volumes: ["zookeeper-3:/var/lib/zookeeper"]

  broker-1:
    <<: *broker
    environment:
      <<: *broker-settings
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://broker-1:19092,HOST://127.0.0.1:9092
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:8090:8090"]
    volumes: ["broker-1:/var/lib/kafka/data"]

  broker-2:
    <<: *broker
    environment:
      <<: *broker-settings
      KAFKA_BROKER_ID: 2
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://broker-2:19092,HOST://127.0.0.1:9093
    ports: ["127.0.0.1:9093:9093", "127.0.0.1:8091:8090"]
    volumes: ["broker-2:/var/lib/kafka/data"]

  broker-3:
    <<: *broker
    environment:
      <<: *broker-settings
      KAFKA_BROKER_ID: 3
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://broker-3:19092,HOST://127.0.0.1:9094
    ports: ["127.0.0.1:9094:9094", "127.0.0.1:8092:8090"]
    volumes: ["broker-3:/var/lib/kafka/data"]

volumes:
  zookeeper-1:
  zookeeper-2:
  zookeeper-3:
  broker-1:
  broker-2:
  broker-3:
