<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas.components</groupId>
    <artifactId>component-connect</artifactId>
    <version>1</version>
    <relativePath>connect.xml</relativePath>
  </parent>

  <artifactId>component-s3</artifactId>
  <packaging>pom</packaging>

  <properties>
    <component>s3</component>
  </properties>
</project>
