<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kaptan</groupId>
    <artifactId>kaptan</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>kaptan-scheduler-service</artifactId>
  <name>Kaptan :: scheduler-service</name>
  <description>Queue, scheduling framework, plugins, binding</description>

  <properties>
    <!-- kaptan-junit loads this module in Java 21 projects. -->
    <maven.compiler.release>21</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-cel</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-component-base</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-client</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-client-boot</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- The API server fixture; absent when tests are skipped. -->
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
        <dependency>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-client</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
