<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.barnabas</groupId>
  <artifactId>barnabas</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>
  <name>Barnabas</name>
  <description>An event-streaming broker cluster, coordinated by Apache ZooKeeper, that speaks Apache Kafka's protocol.</description>

  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>client</module>
    <module>coordination</module>
    <module>server</module>
    <module>tools</module>
    <module>scripts/distribution</module>
    <module>tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time stamp makes two builds of one commit byte for byte the same. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- Many tests provoke errors, which the code logs. The output of a class is in CLASS-output.txt, beside its report. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Each further JVM loads and compiles the same code again. Only modules for which all others wait have two. -->
    <tests.forks>1</tests.forks>
    <!-- Tests are short: the optimizing compiler costs more time than it saves. -->
    <tests.unit.options>-XX:TieredStopAtLevel=1</tests.unit.options>
    <tests.windows.options />
    <!-- Servers of tests live for seconds: the optimizing compiler costs more than it saves. The long tests run with it. -->
    <tests.server.options>-XX:TieredStopAtLevel=1</tests.server.options>
    <!-- The default time limits of one test. TimeLimits, in the protocol's test jar, covers the cases that JUnit leaves out. -->
    <tests.unit.minutes>5</tests.unit.minutes>
    <tests.integration.minutes>15</tests.integration.minutes>
    <!-- JUnit tags whose tests need a profile of tests/pom.xml. Such a profile puts its own tag into tests.profile. -->
    <tests.optional>soak,rolls,comparison,plugins,vault,containers,kubernetes,tenants</tests.optional>
    <tests.profile />
    <!-- The tags that a build selects and excludes. By default it runs the first stage, which has the tests without a tag. -->
    <tests.only>${tests.profile}</tests.only>
    <tests.without>slow,thorough,${tests.optional}</tests.without>
    <!-- Surefire and Failsafe each have a copy, because -Dtest widens only the first, and -Dit.test only the second. -->
    <tests.unit.only>${tests.only}</tests.unit.only>
    <tests.unit.without>${tests.without}</tests.unit.without>
    <tests.integration.only>${tests.only}</tests.integration.only>
    <tests.integration.without>${tests.without}</tests.integration.without>

    <!-- The slow checks, which the profile "thorough" switches on. -->
    <errorprone.main />
    <errorprone.tests />
    <errorprone.with-nullaway>${errorprone} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</errorprone.with-nullaway>
    <!-- Tests share the packages of the code, but they pass null on purpose. -->
    <errorprone.without-nullaway>${errorprone} -Xep:NullAway:OFF</errorprone.without-nullaway>
    <recompile.phase>none</recompile.phase>
    <format.phase>none</format.phase>
    <sbom.phase>none</sbom.phase>

    <!-- Phases of the steps that the profile "quickstart" leaves out. -->
    <test-jar.phase>package</test-jar.phase>
    <tarball.phase>package</tarball.phase>
    <enforcer.phase>validate</enforcer.phase>
    <library.phase>prepare-package</library.phase>
    <!-- The phase of the steps that only libraries for applications need. Their modules set it to library.phase. -->
    <publish.phase>none</publish.phase>
    <!-- The profile "coverage" sets it. -->
    <coverage.agent />

    <!-- The Apache Kafka release that is the contract: message specs at build time, peer in tests. -->
    <kafka.version>3.9.2</kafka.version>
    <!-- The reference for consumer groups of KIP-848 and share groups, and the source of their message specs. -->
    <kafka4.version>4.4.0</kafka4.version>

    <avro.version>1.12.2</avro.version>
    <!-- config/components/s3.xml must have the same version. -->
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <cel.version>0.15.0</cel.version>
    <commons-io.version>2.22.0</commons-io.version>
    <!-- config/components/connect.xml must have the same version. -->
    <connect.version>4.3.2</connect.version>
    <curator.version>5.9.0</curator.version>
    <dropwizard-metrics.version>4.2.40</dropwizard-metrics.version>
    <!-- SQL on topics. config/components/sql.xml installs the same versions. -->
    <flink.version>2.2.1</flink.version>
    <flink-connector-kafka.version>5.0.0-2.2</flink-connector-kafka.version>
    <google-common-protos.version>2.63.1</google-common-protos.version>
    <!-- config/components/plugins.xml must have the same version. -->
    <jackson.version>2.23.1</jackson.version>
    <!-- The last release that runs on JDK 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <jose4j.version>0.9.7</jose4j.version>
    <htmx.version>2.0.10</htmx.version>
    <java-diff-utils.version>4.16</java-diff-utils.version>
    <jte.version>3.2.5</jte.version>
    <re2j.version>1.8</re2j.version>
    <jline.version>3.30.17</jline.version>
    <!-- Version 3 needs Jackson 3. -->
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <junit.version>5.13.4</junit.version>
    <kerby.version>2.1.2</kerby.version>
    <log4j.version>2.25.4</log4j.version>
    <lz4.version>1.16.0</lz4.version>
    <!-- docs/secure/tls-and-logins.md and scripts/benchmark/tls.py must name the version of netty-tcnative that Netty's BOM has. -->
    <netty.version>4.2.22.Final</netty.version>
    <!-- The last release that runs on JDK 17. -->
    <opensearch.version>2.19.6</opensearch.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- The generated code of CEL refuses an older release than its own. -->
    <protobuf.version>4.36.2</protobuf.version>
    <reload4j.version>1.2.27</reload4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snappy.version>1.1.10.12</snappy.version>
    <uplot.version>1.6.30</uplot.version>
    <zookeeper.version>3.9.7</zookeeper.version>
    <zstd.version>1.5.7-29</zstd.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-message-generator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-clients</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-coordination</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-broker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-tools</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-schemas</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-schema-registry</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-development</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-connect</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.barnabas</groupId>
        <artifactId>barnabas-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- Sockets, event loops, pooled buffers, TLS: the network of broker and clients. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- All access to ZooKeeper: the session, ACLs, reads, watches and transactions. -->
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-framework</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <!-- 3 MB that Curator never loads, because its client jar contains a shaded copy. -->
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>guava</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Real ZooKeeper servers inside tests. -->
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-test</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <!-- A real Kerberos server inside tests. -->
      <dependency>
        <groupId>org.apache.kerby</groupId>
        <artifactId>kerb-simplekdc</artifactId>
        <version>${kerby.version}</version>
      </dependency>
      <!-- The coordination service itself: server, client, shell. -->
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <!-- Logging is chosen once, below: SLF4J on reload4j. -->
          <exclusion>
            <groupId>ch.qos.logback</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <!-- OpenSSL bindings of five platforms, 20 MB; the JDK's TLS serves. -->
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apache.yetus</groupId>
            <artifactId>audience-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- What ZooKeeper's server counts with; it declares it as provided and does not start without it. -->
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${dropwizard-metrics.version}</version>
      </dependency>
      <!-- ZooKeeper brings an older release. -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <!-- JSON: message specs at build time, znodes at run time. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Subscriptions of KIP-848 are in RE2's syntax, and a client must not make the broker backtrack. -->
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <!-- The language in which the console filters messages. A broker loads it from libs/schemas. -->
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
        <exclusions>
          <!-- An old format of expressions, the old parser, policies in YAML, and annotations. -->
          <exclusion>
            <groupId>dev.cel</groupId>
            <artifactId>v1alpha1</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.antlr</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.yaml</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.auto.value</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.j2objc</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>listenablefuture</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jspecify</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Checks the signed tokens of OAUTHBEARER. It is loaded only if a listener uses that mechanism. -->
      <dependency>
        <groupId>org.bitbucket.b_c</groupId>
        <artifactId>jose4j</artifactId>
        <version>${jose4j.version}</version>
      </dependency>
      <!-- @NullMarked and @Nullable, which NullAway checks. Only the compiler needs them, so they do not ship. -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.0</version>
      </dependency>
      <!-- @GuardedBy, which Error Prone checks. Only the compiler needs it, so it does not ship. -->
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
      <!-- Compares two versions of a schema in the web console. -->
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>${java-diff-utils.version}</version>
      </dependency>
      <!-- Templates of the web console. -->
      <dependency>
        <groupId>gg.jte</groupId>
        <artifactId>jte-runtime</artifactId>
        <version>${jte.version}</version>
      </dependency>
      <!-- Options, help and shell completion of all commands. -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- Logging facade, and the backend that reads the log4j.properties files operators already have. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-reload4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.reload4j</groupId>
        <artifactId>reload4j</artifactId>
        <version>${reload4j.version}</version>
      </dependency>
      <!-- The compression codecs of record batches. LZ4 is maintained under these coordinates; org.lz4 has no more releases. -->
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>

      <!-- The three kinds of schemas. Only the schema registry and its clients load them. -->
      <dependency>
        <groupId>org.apache.avro</groupId>
        <artifactId>avro</artifactId>
        <version>${avro.version}</version>
        <exclusions>
          <!-- Compresses files of Avro's own format. -->
          <exclusion>
            <groupId>org.apache.commons</groupId>
            <artifactId>commons-compress</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Validates the JSON that the console sends. In tests it is another judgement of JSON schemas. -->
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- What converters and connectors implement. Apache's Connect runtime provides it. -->
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>connect-api</artifactId>
        <version>${kafka.version}</version>
      </dependency>

      <!-- Tests only: a server for the Elasticsearch sink, and the logging library that it does not start without. -->
      <dependency>
        <groupId>org.opensearch</groupId>
        <artifactId>opensearch</artifactId>
        <version>${opensearch.version}</version>
      </dependency>
      <dependency>
        <groupId>org.opensearch.plugin</groupId>
        <artifactId>transport-netty4-client</artifactId>
        <version>${opensearch.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.logging.log4j</groupId>
        <artifactId>log4j-core</artifactId>
        <version>${log4j.version}</version>
      </dependency>
      <!-- The real thing to compare with, and the interfaces of plugins. It does not ship. -->
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <!-- The same classes as at.yawk.lz4, without its fixes. -->
          <exclusion>
            <groupId>org.lz4</groupId>
            <artifactId>lz4-java</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.4.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- Plain StringBuilder code: each concatenation by invokedynamic costs about a millisecond at its first run. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <forkCount>${tests.forks}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <groups>${tests.unit.only}</groups>
            <excludedGroups>${tests.unit.without}</excludedGroups>
            <argLine>${tests.unit.options} ${tests.windows.options} -XX:+UseSerialGC @{coverage.agent}</argLine>
            <systemPropertyVariables>
              <barnabas.test.minutes>${tests.unit.minutes}</barnabas.test.minutes>
              <junit.jupiter.execution.timeout.default>${tests.unit.minutes} m</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
              <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- As in the start script: a broker recognises a full disk by the English text of the error. -->
              <LANGUAGE>C</LANGUAGE>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
            <groups>${tests.integration.only}</groups>
            <excludedGroups>${tests.integration.without}</excludedGroups>
            <systemPropertyVariables>
              <barnabas.test.minutes>${tests.integration.minutes}</barnabas.test.minutes>
              <junit.jupiter.execution.timeout.default>${tests.integration.minutes} m</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
              <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- The assertions check the thread rules. ProcessLogs fails a test if one of them fails. -->
              <KAFKA_OPTS>${tests.server.options} -ea:io.barnabas...</KAFKA_OPTS>
            </environmentVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <configuration>
            <archive>
              <manifest>
                <!-- The version a broker prints when it starts. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.7.1</version>
        </plugin>
        <plugin>
          <!-- One format for all code. scripts/check applies it, and the second stage checks it on JDK 17. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.46.1</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>2.75.0</version>
              </palantirJavaFormat>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>check-format</id>
              <phase>none</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- Mutation testing, for scripts/mutate. No phase runs it. -->
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.2</version>
          <configuration>
            <!-- Otherwise PIT would take Surefire's tags, and leave out the slow tests. -->
            <parseSurefireConfig>false</parseSurefireConfig>
            <excludedGroups>thorough</excludedGroups>
            <excludedTestClasses>*IT</excludedTestClasses>
            <excludedMethods>toString</excludedMethods>
            <!-- The modules on which the mutated one depends are in the build too. -->
            <failWhenNoMutations>false</failWhenNoMutations>
            <!-- A test that takes 10 s longer than twice its usual time counts as an endless loop. That includes the start of a JVM. -->
            <timeoutConstant>10000</timeoutConstant>
            <timeoutFactor>2</timeoutFactor>
            <jvmArgs>-ea,-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-Xmx2g</jvmArgs>
            <environmentVariables>
              <LANGUAGE>C</LANGUAGE>
            </environmentVariables>
          </configuration>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>1.2.3</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!--
          The coding rules. scripts/check and .ci/run call "mvn -N checkstyle:check", and no phase does. That one run covers all modules,
          also the examples, which have no parent.
        -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <inherited>false</inherited>
        <configuration>
          <configLocation>tests/checkstyle.xml</configLocation>
          <sourceDirectories>${project.basedir}</sourceDirectories>
          <!-- With ** in front, the plugin would walk through all that tests have left in target, and follow its symbolic links. -->
          <includes>*/src/main/**/*.java,*/*/src/main/**/*.java,*/*/*/src/main/**/*.java</includes>
          <excludes>**/target/**</excludes>
        </configuration>
        <dependencies>
          <dependency>
            <!-- The plugin brings a much older release. -->
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>12.3.1</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Otherwise the compiler takes the classes of an earlier build as up to date, and Error Prone sees nothing. -->
            <id>compile-again</id>
            <phase>${recompile.phase}</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>classes/**/*.class</include>
                    <include>test-classes/**/*.class</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>${enforcer.phase}</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <banDuplicatePomDependencyVersions />
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- barnabas-schema-registry is the Java module io.barnabas.schema.registry. -->
            <id>module-name</id>
            <goals>
              <goal>regex-property</goal>
            </goals>
            <configuration>
              <name>module.name</name>
              <value>io.${project.artifactId}</value>
              <regex>-</regex>
              <replacement>.</replacement>
              <failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>licence</id>
            <phase>${publish.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../..</directory>
                  <includes>
                    <include>LICENSE</include>
                    <include>NOTICE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Writes a pom without parents and build steps, for scripts/distribution/stage-repository.sh. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.7.3</version>
        <executions>
          <execution>
            <phase>${publish.phase}</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <flattenedPomFilename>published.pom</flattenedPomFilename>
              <updatePomFile>false</updatePomFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>windows</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <tests.windows.options>"@${maven.multiModuleProjectDirectory}/.mvn/windows-tests.args"</tests.windows.options>
      </properties>
    </profile>
    <!-- The first stage and the tests with @Tag("slow"): every kind of test, without further variants and seeds. -->
    <profile>
      <id>slow</id>
      <properties>
        <tests.without>thorough,${tests.optional}</tests.without>
      </properties>
    </profile>
    <!-- The second stage: the slow checks, and the tests with @Tag("slow") or @Tag("thorough") instead of the others. -->
    <profile>
      <id>thorough</id>
      <properties>
        <tests.only>slow,thorough</tests.only>
        <tests.unit.minutes>10</tests.unit.minutes>
        <!-- These tests are long enough for the optimizing compiler, if it inlines less. -->
        <tests.unit.options>-XX:FreqInlineSize=80 -XX:InlineSmallCode=800 -XX:MaxInlineLevel=8</tests.unit.options>
        <tests.without>${tests.optional}</tests.without>
        <errorprone.main>${errorprone.with-nullaway}</errorprone.main>
        <errorprone.tests>${errorprone.without-nullaway}</errorprone.tests>
        <recompile.phase>initialize</recompile.phase>
        <format.phase>verify</format.phase>
        <sbom.phase>package</sbom.phase>
      </properties>
    </profile>
    <!-- A unit test that is named with -Dtest runs in any stage, also if it has the tag "slow" or "thorough". -->
    <profile>
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.unit.only>${tests.profile}</tests.unit.only>
        <tests.unit.without>${tests.optional}</tests.unit.without>
      </properties>
    </profile>
    <!-- The same for an integration test that is named with -Dit.test. -->
    <profile>
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <tests.integration.only>${tests.profile}</tests.integration.only>
        <tests.integration.without>${tests.optional}</tests.integration.without>
      </properties>
    </profile>
    <!-- For .ci/run: the first stage with those slow checks that are part of compiling and packaging. -->
    <profile>
      <id>slow-checks</id>
      <properties>
        <errorprone.main>${errorprone.with-nullaway}</errorprone.main>
        <errorprone.tests>${errorprone.without-nullaway}</errorprone.tests>
        <recompile.phase>initialize</recompile.phase>
        <sbom.phase>package</sbom.phase>
      </properties>
    </profile>
    <!-- For .ci/run: the second stage on the classes and the distribution that "slow-checks" has built. It compiles nothing. -->
    <profile>
      <id>prebuilt</id>
      <properties>
        <recompile.phase>none</recompile.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skipMain>true</skipMain>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For scripts/release: the SBOMs, and sources and Javadoc of the libraries for applications. -->
    <profile>
      <id>release</id>
      <properties>
        <sbom.phase>package</sbom.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Skips only the tests. maven.test.skip would also skip the test jars that other modules name. -->
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions>
              <execution>
                <phase>${publish.phase}</phase>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.11.3</version>
            <executions>
              <execution>
                <phase>${publish.phase}</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <doclint>none</doclint>
                  <quiet>true</quiet>
                  <use>false</use>
                  <legacyMode>true</legacyMode>
                  <detectOfflineLinks>false</detectOfflineLinks>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The lines that the unit tests of a module run, in its target/site/jacoco. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.14</version>
            <executions>
              <execution>
                <id>record</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>coverage.agent</propertyName>
                  <includes>
                    <include>io.barnabas.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The SBOMs of the components that are installed on first use. -->
    <profile>
      <id>components</id>
      <activation>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <modules>
        <module>config/components/connect.xml</module>
        <module>config/components/plugins.xml</module>
        <module>config/components/s3.xml</module>
        <module>config/components/sql.xml</module>
        <module>config/components/tables.xml</module>
        <module>scripts/distribution/sbom/connect.xml</module>
        <module>scripts/distribution/sbom/plugins.xml</module>
        <module>scripts/distribution/sbom/s3.xml</module>
        <module>scripts/distribution/sbom/sql.xml</module>
        <module>scripts/distribution/sbom/tables.xml</module>
      </modules>
    </profile>
    <!--
      Checks of the code. They run on one JDK only, because other releases of javac have other warnings, which must not break a
      user's build. The check of the format also needs the profile "thorough", and Error Prone that or "slow-checks".
    -->
    <profile>
      <id>checks</id>
      <activation>
        <jdk>17</jdk>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <properties>
        <!-- All default checks of Error Prone run, except these. -Werror makes their warnings errors. -->
        <errorprone>
          -Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.*
          <!-- They ask for further annotations of Error Prone. The code uses only @GuardedBy. -->
          -Xep:AnnotateFormatMethod:OFF -Xep:DoNotCallSuggester:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InlineMeSuggester:OFF
          <!-- Matters of style, in which ours differs from Google's. -->
          -Xep:BadImport:OFF -Xep:InlineFormatString:OFF -Xep:MissingSummary:OFF -Xep:OperatorPrecedence:OFF
          -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:StringConcatToTextBlock:OFF -Xep:UnnecessaryLambda:OFF
          -Xep:AddressSelection:OFF <!-- Tests connect to 127.0.0.1, which is one address. -->
          -Xep:ArrayRecordComponent:OFF <!-- Records carry bytes and replica lists without copying them. -->
          -Xep:EnumOrdinal:OFF <!-- Ordinals index arrays. -->
          -Xep:FutureReturnValueIgnored:OFF <!-- It reports every timer, write to a channel and final whenComplete. -->
          -Xep:JavaLangClash:OFF <!-- Record is Kafka's name. -->
          -Xep:JavaUtilDate:OFF <!-- Connect, JMX and certificates use Date. -->
          -Xep:LongDoubleConversion:OFF <!-- Metrics and quotas are doubles. -->
          -Xep:NonAtomicVolatileUpdate:OFF <!-- Many volatile fields have one writer. -->
          -Xep:OverrideThrowableToString:OFF <!-- Some exceptions hide their class from users. -->
          -Xep:ReferenceEquality:OFF <!-- Comparing snapshots by identity is how the code notices a change. -->
          -Xep:RethrowReflectiveOperationExceptionAsLinkageError:OFF <!-- Tests fail with AssertionError. -->
          -Xep:StringSplitter:OFF <!-- It asks for Guava. -->
          -Xep:SystemConsoleNull:OFF <!-- Its fix needs JDK 22. -->
          -Xep:TypeParameterUnusedInFormals:OFF <!-- The request decides the class of a response. -->
          <!-- These only cost time: they check the use of annotations and libraries that the code does not have. -->
          -Xep:ASTHelpersSuggestions:OFF -Xep:AutoValueSubclassLeaked:OFF -Xep:DirectInvocationOnMock:OFF -Xep:DoNotMock:OFF
          -Xep:ExpensiveLenientFormatString:OFF -Xep:FloatingPointAssertionWithinEpsilon:OFF -Xep:FloggerArgumentToString:OFF
          -Xep:ForOverride:OFF -Xep:FutureTransformAsync:OFF -Xep:Immutable:OFF -Xep:InlineMeInliner:OFF
          -Xep:JUnit3TestNotRun:OFF -Xep:JodaDateTimeConstants:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaToSelf:OFF
          -Xep:LenientFormatStringValidation:OFF -Xep:LiteProtoToString:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF
          -Xep:MissingTestCall:OFF -Xep:MockNotUsedInProduction:OFF -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:RestrictedApi:OFF
          -Xep:RxReturnValueIgnored:OFF -Xep:TreeToString:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthIncompatibleType:OFF
          -Xep:TypeEquals:OFF
          <!-- Among the slowest checks, and they find no bugs. -->
          -Xep:AlmostJavadoc:OFF -Xep:NonApiType:OFF -Xep:NotJavadoc:OFF -Xep:ParameterName:OFF -Xep:SameNameButDifferent:OFF
        </errorprone>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>com.diffplug.spotless</groupId>
              <artifactId>spotless-maven-plugin</artifactId>
              <executions>
                <execution>
                  <id>check-format</id>
                  <phase>${format.phase}</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <!--
                    "processing" warns of annotations without a processor, "classfile" of libraries' own classes, and
                    "try" of resources that are only closed.
                  -->
                  <arg>-Xlint:all,-processing,-classfile,-try</arg>
                  <arg>-Werror</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>0.13.8</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>${errorprone.main}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>${errorprone.tests}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!--
      The build of bin/quickstart.sh (-Dquickstart): no checks, tests or tarball. Steps get the phase "none", because Maven downloads
      the plugins and dependencies of a step that is only skipped.
    -->
    <profile>
      <id>quickstart</id>
      <activation>
        <property>
          <name>quickstart</name>
        </property>
      </activation>
      <properties>
        <test-jar.phase>none</test-jar.phase>
        <tarball.phase>none</tarball.phase>
        <enforcer.phase>none</enforcer.phase>
        <library.phase>none</library.phase>
      </properties>
      <build>
        <!-- In the usual folder, a later build would take these classes and jars as up to date. -->
        <directory>${project.basedir}/target/quickstart</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-testCompile</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-test</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
