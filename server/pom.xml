<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas</artifactId>
    <version>1.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>barnabas-server</artifactId>
  <packaging>pom</packaging>
  <name>Barnabas :: Server</name>

  <modules>
    <module>storage</module>
    <module>broker</module>
    <module>plugins</module>
    <module>s3</module>
    <module>http</module>
    <module>console</module>
    <module>schema-registry</module>
    <module>development</module>
    <module>testkit</module>
  </modules>
</project>
