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
  <artifactId>kaptan-cluster</artifactId>
  <name>Kaptan :: cluster</name>
  <description>Builds, starts and stops a Kubernetes cluster inside one JVM</description>

  <properties>
    <!-- kaptan-junit loads this module in Java 21 projects. -->
    <maven.compiler.release>21</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-plugin-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-api-http</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-faults</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-client</artifactId>
    </dependency>
    <!-- The plain Java parts of the services, without Spring, gRPC and Docker. -->
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-controller-service</artifactId>
      <exclusions>
        <exclusion>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-client-boot</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-scheduler-service</artifactId>
      <exclusions>
        <exclusion>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-client-boot</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-node-agent</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-container-runtime</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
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
        <dependency>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-test-support</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <configuration>
          <parameter>
            <includeExclusively>true</includeExclusively>
            <includes>
              <include>dev.kaptan.cluster</include>
            </includes>
            <excludes>
              <exclude>@dev.kaptan.cluster.Internal</exclude>
            </excludes>
          </parameter>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
