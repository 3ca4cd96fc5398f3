# One broker with its console, and a schema registry. docs/deploy/containers.md says how to build the image.
#
#   docker compose -f config/compose/one-broker.yaml up --wait
#   docker compose -f config/compose/one-broker.yaml down          keeps the data; "down --volumes" deletes them
#
#                     on this machine           in a service that you add
#   broker            127.0.0.1:9092            broker:19092
#   schema registry   http://127.0.0.1:8081     http://registry:8081
#   console           http://127.0.0.1:8090
#
# There are no logins, so only this machine can reach the ports.
name: barnabas

# By default, Docker keeps all the output of a container.
x-logging: &logging
  driver: json-file
  options: {max-size: 100m, max-file: "5"}

services:
  # Without KAFKA_ZOOKEEPER_CONNECT, ZooKeeper runs in this container too.
  broker:
    image: barnabas
    logging: *logging
    ports:
      - 127.0.0.1:9092:9092
      - 127.0.0.1:8090:8090
    environment:
      # KAFKA_ABC_DEF sets abc.def. Other containers know the broker by another address than this machine, so it has two listeners.
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://broker:19092,HOST://127.0.0.1:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_CONFLUENT_SCHEMA_REGISTRY_URL: http://registry:8081
      BARNABAS_HTTP_LISTENER: ":8090"
      BARNABAS_HTTP_ACTIONS: "true"
    volumes:
      - data:/var/lib/kafka/data
    healthcheck:
      test: curl --silent --fail localhost:8090/caught-up
      interval: 2s
      start_period: 5m
    # Docker kills a container after 10 seconds by default. The next start would have to recover the logs.
    stop_grace_period: 2m

  # It keeps the schemas in the broker.
  registry:
    image: barnabas
    logging: *logging
    depends_on:
      broker: {condition: service_healthy}
    ports:
      - 127.0.0.1:8081:8081
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: broker:19092
      SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 1
    healthcheck:
      test: curl --silent --fail localhost:8081/subjects
      interval: 2s
      start_period: 5m

volumes:
  data:
