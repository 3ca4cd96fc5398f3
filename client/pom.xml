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

  <artifactId>barnabas-client</artifactId>
  <packaging>pom</packaging>
  <name>Barnabas :: Client</name>

  <modules>
    <module>message-generator</module>
    <module>protocol</module>
    <module>clients</module>
    <module>cli</module>
    <module>schemas</module>
    <module>connect</module>
    <module>connect-worker</module>
    <module>sql</module>
    <module>examples/java</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <!-- The examples have no parent, so that users can copy them. Their format is checked here. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <java>
            <includes>
              <include>examples/java/src/main/java/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
