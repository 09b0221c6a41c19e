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
  <artifactId>kaptan-store-robustness</artifactId>
  <name>Kaptan :: store-robustness</name>
  <description>Black-box contract and fault-injection tests for any etcd v3 store</description>

  <dependencies>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-etcd-api</artifactId>
    </dependency>
    <!-- Started as a process from this class path; nothing here is compiled against it. -->
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-state-service</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-state-postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.kaptan</groupId>
      <artifactId>kaptan-test-support</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <!-- testing/store-robustness/run starts java with this class path. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
