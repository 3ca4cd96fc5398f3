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

  <artifactId>barnabas-development</artifactId>
  <packaging>jar</packaging>
  <name>Barnabas :: Server :: Development</name>
  <description>ZooKeeper, a broker and the schema registry in one process.</description>

  <dependencies>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-broker</artifactId>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-schema-registry</artifactId>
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
