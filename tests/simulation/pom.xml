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

  <artifactId>barnabas-tests-simulation</artifactId>
  <packaging>jar</packaging>
  <name>Barnabas :: Tests :: Simulation</name>
  <description>A whole cluster and its clients on one thread, under a seed.</description>

  <properties>
    <!-- How many seeds a test run plays. -->
    <simulation.seeds>200</simulation.seeds>
    <!-- A test may play dozens of seeds, with a tenth of a core while the tests with processes run. Watchdog limits each seed. -->
    <tests.unit.minutes>30</tests.unit.minutes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-broker</artifactId>
    </dependency>
    <!-- The file system in memory. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <!-- The store in memory, which stands for ZooKeeper. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-coordination</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-reload4j</artifactId>
    </dependency>
    <!-- LogManagers. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-storage</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <simulation.seeds>${simulation.seeds}</simulation.seeds>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
