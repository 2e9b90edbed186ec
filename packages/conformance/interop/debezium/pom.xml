<?xml version="1.0" encoding="UTF-8"?>
<!-- Publishes PostgreSQL's changes as Pulsar's Debezium connector does. It is built like the Java peer. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.pulsewire</groupId>
  <artifactId>conformance-debezium-bridge</artifactId>
  <version>0.1.0</version>
  <properties>
    <peer.build>${project.basedir}/target</peer.build>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.pulsar</groupId>
      <artifactId>pulsar-client</artifactId>
      <version>5.0.1</version>
    </dependency>
    <!-- pulsar-client 5.0.1 needs its TopicDomain, but does not depend on it. -->
    <dependency>
      <groupId>org.apache.pulsar</groupId>
      <artifactId>pulsar-client-admin-api</artifactId>
      <version>5.0.1</version>
    </dependency>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-embedded</artifactId>
      <version>3.8.0.Final</version>
    </dependency>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-connector-postgres</artifactId>
      <version>3.8.0.Final</version>
    </dependency>
    <!-- Derives Avro from a Connect schema. The connector uses Confluent's AvroData, which is not on Maven Central. -->
    <dependency>
      <groupId>io.apicurio</groupId>
      <artifactId>apicurio-registry-utils-converter</artifactId>
      <version>3.2.5</version>
      <!-- Its older Kafka and Jackson would replace Debezium's. -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <version>1.12.2</version>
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
