<?xml version="1.0" encoding="UTF-8"?>
<!-- The Java client's scenarios: `mvn -Dpeer.build=FOLDER compile dependency:copy-dependencies` fills FOLDER/classes and FOLDER/dependency. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.pulsewire</groupId>
  <artifactId>conformance-java-scenarios</artifactId>
  <version>0.1.0</version>
  <properties>
    <peer.build>${project.basedir}/target</peer.build>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.pulsar</groupId>
      <artifactId>pulsar-client-all</artifactId>
      <version>5.0.1</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>
  <build>
    <directory>${peer.build}</directory>
    <outputDirectory>${peer.build}/classes</outputDirectory>
  </build>
</project>
