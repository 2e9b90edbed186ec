<?xml version="1.0" encoding="UTF-8"?>
<!-- Like pom.xml, for Apache Pulsar 4.2. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.pulsewire</groupId>
  <artifactId>apache-pulsar-4.2-classpath</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <pulsar.version>4.2.4</pulsar.version>
  </properties>
  <!-- Uses Pulsar's own library versions. Maven's choice mixes OpenTelemetry versions, and the broker fails to start. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.apache.pulsar</groupId><artifactId>pulsar</artifactId><version>${pulsar.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.apache.pulsar</groupId><artifactId>pulsar-broker</artifactId><version>${pulsar.version}</version></dependency>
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
