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

  <artifactId>barnabas-tests-release</artifactId>
  <packaging>jar</packaging>
  <name>Barnabas :: Tests :: Release</name>
  <description>What users download: the tarball, and the libraries for applications.</description>

  <dependencies>
    <!-- Runs processes. It is built after the tarball. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-tests-integration</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Only for the order of the build: the tests read their jars. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-testkit</artifactId>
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
          <systemPropertyVariables>
            <barnabas.version>${project.version}</barnabas.version>
            <maven.home>${maven.home}</maven.home>
            <maven.downloads>${settings.localRepository}</maven.downloads>
            <!-- On the disk, because these tests run scripts there, which a mount in memory may forbid. -->
            <junit.jupiter.tempdir.factory.default>org.junit.jupiter.api.io.TempDirFactory$Standard</junit.jupiter.tempdir.factory.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
