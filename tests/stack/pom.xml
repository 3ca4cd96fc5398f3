<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas-tests</artifactId>
    <version>1.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>barnabas-tests-stack</artifactId>
  <packaging>jar</packaging>
  <name>Barnabas :: Tests :: Stack</name>
  <description>bin/barnabas with the schema registry, Apache's Connect and MirrorMaker, and a real PostgreSQL.</description>

  <dependencies>
    <!-- The processes: brokers, ZooKeeper, and what waits for them. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-tests-integration</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-reload4j</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- OpenSearchNode and its libraries: a real server for FileToSearchIT. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-connect</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.opensearch</groupId>
      <artifactId>opensearch</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.opensearch.plugin</groupId>
      <artifactId>transport-netty4-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-compression</artifactId>
      <scope>test</scope>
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

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Otherwise the tests of SQL run alone at the end of the build. -->
          <forkCount>2</forkCount>
          <systemPropertyVariables>
            <!-- On the disk, because these tests run scripts there, which a mount in memory may forbid. -->
            <junit.jupiter.tempdir.factory.default>org.junit.jupiter.api.io.TempDirFactory$Standard</junit.jupiter.tempdir.factory.default>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- SQL makes its class-data archive in the background. With a low priority, that would end after the tests. -->
            <BARNABAS_CDS_NICE>0</BARNABAS_CDS_NICE>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
