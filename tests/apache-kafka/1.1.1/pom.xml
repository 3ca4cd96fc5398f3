<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas-tests-apache-kafka</artifactId>
    <version>1.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>barnabas-tests-apache-kafka-1.1.1</artifactId>
  <packaging>pom</packaging>
  <name>Barnabas :: Tests :: Apache Kafka 1.1.1</name>

  <properties>
    <apache.release>1.1.1</apache.release>
    <apache.scala>2.11</apache.scala>
  </properties>
</project>
