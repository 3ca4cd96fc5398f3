<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas-server</artifactId>
    <version>1.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>barnabas-http</artifactId>
  <packaging>jar</packaging>
  <name>Barnabas :: Server :: HTTP</name>
  <description>A small HTTP server for the console and the schema registry.</description>

  <dependencies>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Messages of HTTP/1.1 on the sockets, event loops and TLS that the broker uses already. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <!-- Shared fixtures and TimeLimits. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
