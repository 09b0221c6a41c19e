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
  <artifactId>kaptan-controller-service</artifactId>
  <name>Kaptan :: controller-service</name>
  <description>One package a controller</description>

  <properties>
    <!-- kaptan-junit brings it into tests of projects on Java 21. -->
    <maven.compiler.release>21</maven.compiler.release>
  </properties>

  <dependencies>
    <!-- What objects use of quotas, as the API server charges it. -->
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-api-model</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-support</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <!-- The API server that the scenarios of the tests run on. -->
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-api-engine</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
