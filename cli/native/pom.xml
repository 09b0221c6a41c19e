<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kaptan</groupId>
    <artifactId>kaptan</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kaptan-native</artifactId>
  <name>Kaptan :: native</name>
  <description>The kaptan command as one native executable</description>

  <properties>
    <!-- The builder's optimization level. Releases use 2, which takes several times as long to build. -->
    <native.optimize>b</native.optimize>
    <!-- The default target lacks the AES instructions, without which TLS takes ten times the CPU time. -->
    <native.cpu>AES,CLMUL,ADX</native.cpu>
    <native.jar>${project.build.directory}/image/kaptan.jar</native.jar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.graalvm.sdk</groupId>
      <artifactId>nativeimage</artifactId>
      <version>25.0.2</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-test-support</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- What NodeImageBuilder finds next to the jars in other installations. -->
      <resource>
        <directory>../..</directory>
        <targetPath>dev/kaptan/standalone/admin/container</targetPath>
        <includes>
          <include>Dockerfile</include>
        </includes>
      </resource>
      <resource>
        <directory>../src/main/dist</directory>
        <targetPath>dev/kaptan/standalone/admin/container</targetPath>
        <includes>
          <include>image/node-entrypoint</include>
          <include>image/forwarder-entrypoint</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>arm64</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <native.cpu>AES,PMULL</native.cpu>
      </properties>
    </profile>
    <!-- Builds target/kaptan/bin/kaptan: docs/how-to/native.md. -->
    <profile>
      <id>native</id>
      <build>
        <plugins>
          <!-- The builder gets one jar, and every resource in it goes into the executable. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-shade-plugin</artifactId>
            <version>3.6.1</version>
            <executions>
              <execution>
                <goals>
                  <goal>shade</goal>
                </goals>
                <configuration>
                  <outputFile>${native.jar}</outputFile>
                  <createDependencyReducedPom>false</createDependencyReducedPom>
                  <artifactSet>
                    <excludes>
                      <!-- The executable serves no metrics as protobuf. -->
                      <exclude>io.prometheus:prometheus-metrics-exposition-formats</exclude>
                    </excludes>
                  </artifactSet>
                  <transformers>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                      <manifestEntries>
                        <Multi-Release>true</Multi-Release>
                        <Implementation-Version>${project.version}</Implementation-Version>
                      </manifestEntries>
                    </transformer>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                      <resource>dev/kaptan/cli/command/commit</resource>
                      <file>${project.basedir}/../target/kaptan/commit</file>
                    </transformer>
                  </transformers>
                  <filters>
                    <filter>
                      <artifact>*:*</artifact>
                      <excludes>
                        <!-- The libraries' own builder options assume other settings, and not every builder reads them. -->
                        <exclude>META-INF/native-image/**</exclude>
                        <exclude>**/netty/util/internal/svm/**</exclude>
                        <!-- Netty's C libraries, and the files of signed or modular jars. -->
                        <exclude>META-INF/native/**</exclude>
                        <exclude>META-INF/*.SF</exclude>
                        <exclude>META-INF/*.RSA</exclude>
                        <exclude>META-INF/*.DSA</exclude>
                        <exclude>**/module-info.class</exclude>
                        <!-- Files that only build tools, editors and XML configurations read. -->
                        <exclude>META-INF/maven/**/pom.xml</exclude>
                        <exclude>META-INF/*.json</exclude>
                        <exclude>META-INF/*.idx</exclude>
                        <exclude>**/*.map</exclude>
                        <exclude>**/*.ts</exclude>
                        <exclude>**/*.xsd</exclude>
                        <exclude>**/*.dtd</exclude>
                        <exclude>**/*.proto</exclude>
                        <exclude>**/swagger-ui-es-*</exclude>
                        <!-- For Java 23, Jackson parses numbers with the Foreign Function API. Its older classes do not. -->
                        <exclude>META-INF/versions/23/tools/jackson/**</exclude>
                        <!-- Netty would instantiate all of Bouncy Castle if it found this class. -->
                        <exclude>org/bouncycastle/jce/provider/BouncyCastleProvider.class</exclude>
                        <!-- Services that Kaptan never asks for. The builder would compile all of them. -->
                        <exclude>META-INF/services/java.security.Provider</exclude>
                        <exclude>META-INF/services/ch.qos.logback.classic.spi.Configurator</exclude>
                        <exclude>META-INF/services/io.fabric8.kubernetes.api.model.KubernetesResource</exclude>
                      </excludes>
                    </filter>
                    <!-- The JDK uses the first name resolver, which must be the command's. -->
                    <filter>
                      <artifact>dnsjava:dnsjava</artifact>
                      <excludes>
                        <exclude>META-INF/services/**</exclude>
                      </excludes>
                    </filter>
                  </filters>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.graalvm.buildtools</groupId>
            <artifactId>native-maven-plugin</artifactId>
            <version>0.11.5</version>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>compile-no-fork</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <classpath>
                <entry>${native.jar}</entry>
              </classpath>
              <mainClass>dev.kaptan.nativeimage.NativeMain</mainClass>
              <outputDirectory>${project.build.directory}/kaptan/bin</outputDirectory>
              <imageName>kaptan</imageName>
              <!-- cli/archive writes the bill of materials. -->
              <skipBaseSBOM>true</skipBaseSBOM>
              <metadataRepository>
                <enabled>false</enabled>
              </metadataRepository>
              <!-- FallbackThreshold below says the same, and every builder understands it. -->
              <fallback>true</fallback>
              <buildArgs>
                <arg>-J--sun-misc-unsafe-memory-access=allow</arg>
                <arg>-J-XX:MaxRAMPercentage=70</arg>
                <arg>-O${native.optimize}</arg>
                <arg>-H:+UnlockExperimentalVMOptions</arg>
                <arg>-H:Features=dev.kaptan.nativeimage.build.KaptanFeature</arg>
                <arg>-H:ConfigurationFileDirectories=${project.basedir}/src/main/metadata</arg>
                <arg>-H:FallbackThreshold=0</arg>
                <!-- Every process would otherwise patch, and so copy, the tables of virtual methods. -->
                <arg>-H:+RelativeCodePointers</arg>
                <arg>-H:-ParseRuntimeOptions</arg>
                <!-- YAML may be in UTF-32. -->
                <arg>-H:+AddAllCharsets</arg>
                <arg>-H:EnableURLProtocols=http,https</arg>
                <arg>-H:CPUFeatures=${native.cpu}</arg>
                <!-- The default policy keeps the heap so tight that a growing cluster spends 40 % of its time in pauses. -->
                <arg>-H:InitialCollectionPolicy=Proportionate</arg>
                <arg>-R:+ExitOnOutOfMemoryError</arg>
                <arg>-H:-UnlockExperimentalVMOptions</arg>
              </buildArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
