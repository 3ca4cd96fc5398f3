<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas</artifactId>
    <version>1.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>barnabas-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Barnabas :: Distribution</name>
  <description>Gathers the jars a checkout's bin/ runs on, and packs the tarball.</description>

  <dependencies>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-broker</artifactId>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-console</artifactId>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-tools</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-reload4j</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- "Provided" separates what only the schema registry and the Avro tools need from the class path of the broker. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-schema-registry</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>barnabas-development</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The optional libraries of barnabas-schemas, with which the console filters and encodes messages. -->
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>cel</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The optional library of barnabas-tools, with which kafka-resources.sh reads and writes its files. -->
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Also with the profile "quickstart", because the scripts look here. Each build replaces the jars and the class lists. -->
    <directory>${project.basedir}/target</directory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- After an upgrade of a dependency, its old jar would stay on the class path, and in the class-data archives. -->
            <id>remove-old-libs</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/libs</directory>
                  <includes>
                    <include>**/*.jar</include>
                    <include>cds/**</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>gather-libs</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/libs</outputDirectory>
              <!-- An archive made of older jars must not survive them; the JVM compares time stamps. -->
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <id>gather-schema-libs</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <includeTypes>jar</includeTypes>
              <excludeArtifactIds>jackson-dataformat-yaml,snakeyaml</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/libs/schemas</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <id>gather-yaml-libs</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>jackson-dataformat-yaml,snakeyaml</includeArtifactIds>
              <outputDirectory>${project.build.directory}/libs/yaml</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>gather-connect-plugin</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs/plugins/barnabas</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../client/connect/target/plugin</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>gather-connect-worker</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs/connect</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../client/connect-worker/target/plugin</directory>
                  <includes>
                    <include>*-${project.version}.jar</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>gather-sql-libs</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs/sql</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../client/sql/target/plugin</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>gather-adapters</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs/adapters</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../server/plugins/target/plugin</directory>
                  <includes>
                    <include>*-${project.version}.jar</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>gather-tier</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs/tier</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../server/s3/target/plugin</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Ant needs no shell, so these steps run on every system. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>complete-libs</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="libs.folder" location="${project.build.directory}/libs"/>

                <!--
                  The commit is not in a jar, because Maven would then compile all dependent modules again after each commit.
                  Git is optional. It must not find another repository around sources that were unpacked from an archive.
                -->
                <available property="git.found" file="git" type="file" filepath="${env.PATH}"/>
                <available property="git.found" file="git.exe" filepath="${env.PATH}"/>
                <exec xmlns:if="ant:if" if:set="git.found" executable="git" failifexecutionfails="false"
                      discardError="true" outputproperty="git.output" resultproperty="git.status">
                  <arg value="--git-dir=${project.basedir}/../../.git"/>
                  <arg line="rev-parse --short=16 HEAD"/>
                </exec>
                <condition property="git.commit" value="${git.output}" else="unknown">
                  <equals arg1="${git.status}" arg2="0"/>
                </condition>
                <echo file="${libs.folder}/commit-id" message="${git.commit}"/>

                <!-- The start scripts put the jars that jars.txt does not name last on the class path. -->
                <macrodef name="list-jars">
                  <attribute name="folder"/>
                  <sequential>
                    <local name="names"/>
                    <pathconvert property="names" pathsep="${line.separator}">
                      <sort>
                        <fileset dir="@{folder}" includes="*.jar"/>
                      </sort>
                      <flattenmapper/>
                    </pathconvert>
                    <echo file="@{folder}/jars.txt" message="${names}"/>
                  </sequential>
                </macrodef>
                <list-jars folder="${libs.folder}"/>
                <list-jars folder="${libs.folder}/schemas"/>
                <fixcrlf srcdir="${libs.folder}" includes="commit-id,**/jars.txt" eol="lf"/>

                <!-- Last, because the quickstart takes these lists as the sign of a finished build. -->
                <untar src="class-lists.tar.gz" compression="gzip" dest="${libs.folder}/cds">
                  <patternset includes="*.classlist"/>
                </untar>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- A file for each command. The filters drop all its lines, and add those of short-name.sh. -->
            <id>short-names</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/short-names" quiet="true"/>
                <copy todir="${project.build.directory}/short-names">
                  <fileset dir="../../bin" includes="*.sh" excludes="completion.sh"/>
                  <globmapper from="*.sh" to="*"/>
                  <filterchain>
                    <linecontainsregexp negate="true"/>
                    <concatfilter append="short-name.sh"/>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The list of all libraries with their licences. Maven skips this goal when it is offline. -->
            <id>sbom</id>
            <phase>${sbom.phase}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <skipAttach>true</skipAttach>
              <externalReferences>
                <externalReference>
                  <type>bom</type>
                  <url>sbom/connect/sbom.cdx.json</url>
                </externalReference>
                <externalReference>
                  <type>bom</type>
                  <url>sbom/plugins/sbom.cdx.json</url>
                </externalReference>
                <externalReference>
                  <type>bom</type>
                  <url>sbom/s3/sbom.cdx.json</url>
                </externalReference>
                <externalReference>
                  <type>bom</type>
                  <url>sbom/sql/sbom.cdx.json</url>
                </externalReference>
                <externalReference>
                  <type>bom</type>
                  <url>sbom/tables/sbom.cdx.json</url>
                </externalReference>
              </externalReferences>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>tarball</id>
            <phase>${tarball.phase}</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>barnabas-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>tarball.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Otherwise the first processes of the integration tests would make the class-data archives, and start slowly meanwhile. -->
    <profile>
      <id>archives</id>
      <activation>
        <os>
          <family>unix</family>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>make-archives</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/../../bin/kafka-run-class.sh</executable>
                  <commandlineArgs>-cds</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Records new class lists for scripts/release. The build itself still uses the committed ones. -->
    <profile>
      <id>class-lists</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>list-classes</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <!-- Also with the profile "prebuilt". -->
                  <skip>false</skip>
                  <executable>${project.basedir}/list-classes.sh</executable>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Keeps the jars, the class-data archives and the tarball of the previous build. See the root pom. -->
    <profile>
      <id>prebuilt</id>
      <properties>
        <maven.clean.skip>true</maven.clean.skip>
        <mdep.skip>true</mdep.skip>
        <maven.antrun.skip>true</maven.antrun.skip>
        <exec.skip>true</exec.skip>
        <sbom.phase>none</sbom.phase>
        <tarball.phase>none</tarball.phase>
      </properties>
    </profile>
    <!-- After the quickstart, bin/install-component.sh builds these on first use. -->
    <profile>
      <id>components</id>
      <activation>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <dependencies>
        <!-- Only the order of the build: their folders are copied. -->
        <dependency>
          <groupId>io.barnabas</groupId>
          <artifactId>barnabas-connect</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <dependency>
          <groupId>io.barnabas</groupId>
          <artifactId>barnabas-connect-worker</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <dependency>
          <groupId>io.barnabas</groupId>
          <artifactId>barnabas-plugins</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <dependency>
          <groupId>io.barnabas</groupId>
          <artifactId>barnabas-sql</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <dependency>
          <groupId>io.barnabas</groupId>
          <artifactId>barnabas-tier</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <!-- For the SBOM: the files that the console serves to browsers. -->
        <dependency>
          <groupId>org.webjars.npm</groupId>
          <artifactId>htmx.org</artifactId>
          <version>${htmx.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <dependency>
          <groupId>org.webjars.npm</groupId>
          <artifactId>uplot</artifactId>
          <version>${uplot.version}</version>
          <type>pom</type>
          <scope>provided</scope>
        </dependency>
        <!-- For the SBOM: the components that are installed on first use. Their libraries are in SBOMs of their own. -->
        <dependency>
          <groupId>io.barnabas.components</groupId>
          <artifactId>component-connect</artifactId>
          <version>1</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.barnabas.components</groupId>
          <artifactId>component-plugins</artifactId>
          <version>1</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.barnabas.components</groupId>
          <artifactId>component-s3</artifactId>
          <version>1</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.barnabas.components</groupId>
          <artifactId>component-sql</artifactId>
          <version>1</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.barnabas.components</groupId>
          <artifactId>component-tables</artifactId>
          <version>1</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
