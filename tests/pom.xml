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

  <artifactId>barnabas-tests</artifactId>
  <packaging>pom</packaging>
  <name>Barnabas :: Tests</name>

  <modules>
    <module>apache-kafka</module>
    <module>apache-kafka/4.4.0</module>
    <module>architecture</module>
    <module>contract</module>
    <module>zookeeper</module>
    <module>fuzz</module>
    <module>simulation</module>
    <module>plugins</module>
    <module>integration</module>
    <module>streams</module>
    <module>kafka4</module>
    <module>testkit</module>
    <module>conformance</module>
    <module>stack</module>
    <module>containers</module>
    <module>release</module>
  </modules>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <!-- The order of the file system differs between machines, and it can leave a long test to run alone at the end. -->
            <runOrder>alphabetical</runOrder>
            <environmentVariables>
              <!-- For maven/mvn. -->
              <PATH>${project.basedir}/../maven${path.separator}${env.PATH}</PATH>
              <BUILD_MAVEN_HOME>${maven.home}</BUILD_MAVEN_HOME>
              <BUILD_REPOSITORY>${settings.localRepository}</BUILD_REPOSITORY>
              <BUILD_SETTINGS>${session.request.userSettingsFile.path}</BUILD_SETTINGS>
              <BUILD_GLOBAL_SETTINGS>${session.request.globalSettingsFile.path}</BUILD_GLOBAL_SETTINGS>
            </environmentVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- Faults by the hour. docs/internals/development.md has the commands. -->
      <id>soak</id>
      <properties>
        <tests.profile>soak</tests.profile>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <!-- A week, because soak.minutes has no limit. -->
        <tests.integration.minutes>10080</tests.integration.minutes>
        <tests.server.options>-XX:TieredStopAtLevel=4</tests.server.options>
        <tests.optional />
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
    <profile>
      <!--
        Apache Kafka's broker and ours have to answer the same random steps alike:
        mvn verify -Pcomparison [-Dcomparison.seeds=1-20] [-Dcomparison.steps=1000] [-Dcomparison.areas=produce,log]
      -->
      <id>comparison</id>
      <properties>
        <tests.profile>comparison</tests.profile>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <tests.integration.minutes>60</tests.integration.minutes>
        <tests.optional>plugins</tests.optional>
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
    <profile>
      <!-- Long runs, above all clusters of Apache's brokers that are rolled to ours and back: mvn verify -Prolls -->
      <id>rolls</id>
      <properties>
        <tests.profile>rolls</tests.profile>
        <tests.integration.minutes>60</tests.integration.minutes>
        <tests.server.options>-XX:TieredStopAtLevel=4</tests.server.options>
        <tests.optional>plugins</tests.optional>
        <tests.without>${tests.optional}</tests.without>
      </properties>
      <modules>
        <module>apache-kafka/0.10.0.1</module>
        <module>apache-kafka/1.1.1</module>
        <module>apache-kafka/2.8.2</module>
        <module>apache-kafka/3.6.2</module>
      </modules>
    </profile>
    <profile>
      <!-- Tenants come and go, and the brokers must not grow: scripts/test TenantsIT -Ptenants -->
      <id>tenants</id>
      <properties>
        <tests.profile>tenants</tests.profile>
        <tests.integration.minutes>60</tests.integration.minutes>
        <tests.optional />
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
    <profile>
      <!-- Published plugins of Strimzi and OPA, which tests/plugins downloads: mvn verify -Pplugins -->
      <id>plugins</id>
      <properties>
        <tests.profile>plugins</tests.profile>
        <tests.optional />
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
    <profile>
      <!-- The master key in a real Vault, whose program must be on the PATH: mvn verify -Pvault -->
      <id>vault</id>
      <properties>
        <tests.profile>vault</tests.profile>
        <tests.optional />
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
    <profile>
      <!-- All targets of the Dockerfile, Testcontainers and the compose files, in a Docker engine of their own: mvn verify -Pcontainers -->
      <id>containers</id>
      <properties>
        <tests.profile>containers</tests.profile>
        <tests.integration.minutes>60</tests.integration.minutes>
        <tests.optional />
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
    <profile>
      <!-- Our Helm chart and the pods of Bitnami's charts, in a Kubernetes of their own: mvn verify -Pkubernetes -->
      <id>kubernetes</id>
      <properties>
        <tests.profile>kubernetes</tests.profile>
        <tests.integration.minutes>60</tests.integration.minutes>
        <tests.optional />
        <tests.without>${tests.optional}</tests.without>
      </properties>
    </profile>
  </profiles>
</project>
