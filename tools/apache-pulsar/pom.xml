<?xml version="1.0" encoding="UTF-8"?>
<!-- Only used to resolve the classpath of the broker and its WebSocket service. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.pulsewire</groupId>
  <artifactId>apache-pulsar-classpath</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <pulsar.version>4.0.8</pulsar.version>
  </properties>
  <!-- Maven does not find 4.0.8 of these two modules from CI. They only set up OpenTelemetry and reach etcd. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.apache.pulsar</groupId><artifactId>pulsar-opentelemetry</artifactId><version>4.0.7</version></dependency>
      <dependency><groupId>org.apache.pulsar</groupId><artifactId>jetcd-core-shaded</artifactId><version>4.0.7</version></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency>
      <groupId>org.apache.pulsar</groupId>
      <artifactId>pulsar-broker</artifactId>
      <version>${pulsar.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pulsar</groupId>
      <artifactId>pulsar-websocket</artifactId>
      <version>${pulsar.version}</version>
    </dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>proxy</id>
      <dependencies>
        <dependency><groupId>org.apache.pulsar</groupId><artifactId>pulsar-proxy</artifactId><version>${pulsar.version}</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
