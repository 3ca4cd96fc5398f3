<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Writes the SBOM of a component. The other files here inherit from it. Our root is not its parent, because it has other versions. -->
  <groupId>io.barnabas.components</groupId>
  <artifactId>component-connect</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <component>connect</component>
    <sbom.phase>none</sbom.phase>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.barnabas.components</groupId>
        <artifactId>${component}</artifactId>
        <version>1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.barnabas.components</groupId>
      <artifactId>${component}</artifactId>
      <version>1</version>
      <type>pom</type>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/target/${component}</directory>
    <plugins>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>${sbom.phase}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <!-- An SBOM needs the poms of all libraries of its component, so the default build writes none. -->
  <profiles>
    <profile>
      <id>thorough</id>
      <properties>
        <sbom.phase>package</sbom.phase>
      </properties>
    </profile>
    <profile>
      <id>slow-checks</id>
      <properties>
        <sbom.phase>package</sbom.phase>
      </properties>
    </profile>
    <profile>
      <id>prebuilt</id>
      <properties>
        <sbom.phase>none</sbom.phase>
      </properties>
    </profile>
    <profile>
      <id>release</id>
      <properties>
        <sbom.phase>package</sbom.phase>
      </properties>
    </profile>
  </profiles>
</project>
