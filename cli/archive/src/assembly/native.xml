<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>native</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>${archive.name}</baseDirectory>
  <fileSets>
    <!-- On macOS, the release workflow adds kaptan-linux for the node image. -->
    <fileSet>
      <directory>../native/target/kaptan</directory>
      <outputDirectory/>
      <includes>
        <include>bin/kaptan</include>
        <include>bin/kaptan-linux</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
  </fileSets>
  <componentDescriptors>
    <componentDescriptor>notices.xml</componentDescriptor>
  </componentDescriptors>
</assembly>
