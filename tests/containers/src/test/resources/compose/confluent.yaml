# The usual shape of a file for cp-zookeeper and cp-kafka. It names no volume.
name: confluent
services:
  zookeeper:
    image: barnabas
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
  kafka:
    image: barnabas
    depends_on: [zookeeper]
    ports: ["127.0.0.1:9092:9092"]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://127.0.0.1:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    healthcheck: {test: nc -z localhost 9092, interval: 2s, start_period: 5m}
