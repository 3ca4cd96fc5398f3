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

  <artifactId>barnabas-testkit</artifactId>
  <packaging>jar</packaging>
  <name>Barnabas :: Server :: Test Kit</name>
  <description>A Kafka cluster inside the JVM of a test. The jar contains the broker, so it has no dependencies.</description>

  <properties>
    <publish.phase>${library.phase}</publish.phase>
    <broker.libs>${project.build.directory}/broker-libs</broker.libs>
    <broker.classes>${project.build.outputDirectory}/META-INF/barnabas-broker</broker.classes>
    <broker.licences>${project.build.directory}/broker-licences</broker.licences>
  </properties>

  <!-- All of these are "provided", so that nothing gets onto the class path of a user's tests. -->
  <dependencies>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-broker</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>gather-broker</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <excludeGroupIds>org.junit.jupiter,org.junit.platform,org.opentest4j,org.apiguardian</excludeGroupIds>
              <outputDirectory>${broker.libs}</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <!-- A folder for each library, because these files have the same names in all jars. -->
            <id>gather-licences</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <excludeGroupIds>io.barnabas,org.junit.jupiter,org.junit.platform,org.opentest4j,org.apiguardian</excludeGroupIds>
              <includes>META-INF/*LICENSE*,META-INF/*NOTICE*</includes>
              <outputDirectory>${broker.licences}</outputDirectory>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <!-- The jar contains the broker, which is not published by itself. -->
          <pomElements>
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Puts the contents of all jars into one folder, where BrokerClassLoader finds them. -->
            <id>unpack-broker</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete file="${broker.classes}/startup.classes"/>
                <unzip dest="${broker.classes}">
                  <fileset dir="${broker.libs}" includes="*.jar"/>
                  <patternset>
                    <exclude name="module-info.class"/>
                    <exclude name="META-INF/*"/>
                    <exclude name="META-INF/maven/**"/>
                    <exclude name="META-INF/native-image/**"/>
                    <exclude name="META-INF/services/**"/>
                    <exclude name="META-INF/versions/**"/>
                    <!-- Compression for machines on which few people develop: 5 MB. -->
                    <exclude name="aix/**"/>
                    <exclude name="freebsd/**"/>
                    <exclude name="linux/i386/**"/>
                    <exclude name="**/native/AIX/**"/>
                    <exclude name="**/native/FreeBSD/**"/>
                    <exclude name="**/native/SunOS/**"/>
                    <exclude name="**/android*/**"/>
                    <exclude name="**/arm*/**"/>
                    <exclude name="**/loongarch64/**"/>
                    <exclude name="**/mips64/**"/>
                    <exclude name="**/ppc*/**"/>
                    <exclude name="**/riscv64/**"/>
                    <exclude name="**/s390x/**"/>
                  </patternset>
                  <firstmatchmapper>
                    <globmapper from="*.class" to="*.classdata"/>
                    <identitymapper/>
                  </firstmatchmapper>
                </unzip>
                <copy todir="${project.build.outputDirectory}/META-INF/licenses" includeEmptyDirs="false">
                  <fileset dir="${project.basedir}/../../docs/licenses"/>
                  <fileset dir="${broker.licences}"/>
                </copy>
                <untar src="../../scripts/distribution/class-lists.tar.gz" compression="gzip" dest="${project.build.directory}/committed"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Packs the classes of the committed list into one file, for a fast first start. -->
            <id>pack-startup-classes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-cp</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>io.barnabas.testkit.isolation.BrokerClassLoader</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.build.directory}/committed/testkit.classes</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Also starts a cluster, and records a new class list for scripts/release. -->
    <profile>
      <id>class-lists</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>pack-startup-classes</id>
                <configuration>
                  <arguments combine.children="append">
                    <argument>${project.build.directory}/testkit.classes</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
