# The usual shape of a file for Wurstmeister's images. KAFKA_LOG_DIRS is the line that our container asks for.
name: wurstmeister
services:
  zookeeper:
    image: barnabas:zookeeper
  kafka:
    image: barnabas
    depends_on: [zookeeper]
    ports: ["127.0.0.1:9092:9092"]
    environment:
      KAFKA_ADVERTISED_HOST_NAME: 127.0.0.1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_LOG_DIRS: /kafka/kafka-logs
    volumes: [/kafka]
    healthcheck: {test: nc -z localhost 9092, interval: 2s, start_period: 5m}
