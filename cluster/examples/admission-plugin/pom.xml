<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.1.2</version>
    <relativePath/>
  </parent>
  <groupId>com.example</groupId>
  <artifactId>admission-plugin</artifactId>
  <version>1</version>
  <description>An admission rule as a Spring bean</description>

  <properties>
    <java.version>21</java.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.kaptan</groupId>
        <artifactId>kaptan-bom</artifactId>
        <version>0.1.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-spring-boot-starter</artifactId>
      <!-- A cluster in memory needs neither store. -->
      <exclusions>
        <exclusion>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-cluster-store</artifactId>
        </exclusion>
        <exclusion>
          <groupId>dev.kaptan</groupId>
          <artifactId>kaptan-state-postgresql</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
