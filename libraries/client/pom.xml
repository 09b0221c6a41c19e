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
  <artifactId>kaptan-client</artifactId>
  <name>Kaptan :: client</name>
  <description>Controller support on the fabric8 client: informers, keyed work queue, leader election, event recorder</description>

  <properties>
    <!-- kaptan-junit loads this module in Java 21 projects. -->
    <maven.compiler.release>21</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-component-base</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-plugin-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-api-model</artifactId>
    </dependency>
    <!-- Build-time only. The generator of accessors does not read the published model. -->
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-api-model-generator</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java-api</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java-proto</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-jdk</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <!-- Optional: only programs that export traces need these. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-tracing-bridge-otel</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>with-tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <!-- Tests run against the real API server. -->
        <dependency>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-api-http</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-test-support</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <!-- Forked: Maven may run on an older JVM than the generator needs. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-model-accessors</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${jdk.bin}java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.kaptan.api.model.generator.ModelAccessorGenerator</argument>
                <argument>${project.basedir}/../..</argument>
                <argument>${project.build.directory}/generated-sources/accessors</argument>
              </arguments>
              <sourceRoot>${project.build.directory}/generated-sources/accessors</sourceRoot>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- The API server fixture, for the tests of the services. -->
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>dev/kaptan/client/testing/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
