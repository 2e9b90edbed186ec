<?xml version="1.0" encoding="UTF-8"?>
<!-- Like pom.xml, for Apache Pulsar 5. The classpath includes the V5 Java client. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.pulsewire</groupId>
  <artifactId>apache-pulsar-5-classpath</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <pulsar.version>5.0.2</pulsar.version>
  </properties>
  <!-- Pulsar 5 is built with Gradle, which picks the highest version of a library. Maven picks the nearest one. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>2.21.9</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>1.84.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>4.2.22.Final</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>1.67.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>12.1.16</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-bom</artifactId><version>12.1.16</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.9.7</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.18</version></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency>
      <groupId>org.apache.pulsar</groupId>
      <artifactId>pulsar-broker</artifactId>
      <version>${pulsar.version}</version>
      <!-- Leaves out this library's test archive, which does not resolve. The library itself follows. -->
      <exclusions>
        <exclusion><groupId>org.apache.distributedlog</groupId><artifactId>distributedlog-core</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.distributedlog</groupId><artifactId>distributedlog-core</artifactId><version>4.18.2</version></dependency>
    <dependency><groupId>org.apache.pulsar</groupId><artifactId>pulsar-client-v5</artifactId><version>${pulsar.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><version>2.26.1</version></dependency>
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
