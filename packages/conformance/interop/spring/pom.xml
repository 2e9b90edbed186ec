<?xml version="1.0" encoding="UTF-8"?>
<!-- A Spring Boot service that owns topics. It is built like the Java peer. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>org.pulsewire</groupId>
  <artifactId>conformance-spring-peer</artifactId>
  <version>0.1.0</version>
  <properties>
    <peer.build>${project.basedir}/target</peer.build>
    <java.version>25</java.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-pulsar</artifactId>
    </dependency>
    <!-- Spring for Apache Pulsar only accepts a Jackson 2 mapper. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-jackson2</artifactId>
    </dependency>
  </dependencies>
  <build>
    <directory>${peer.build}</directory>
    <outputDirectory>${peer.build}/classes</outputDirectory>
  </build>
</project>
