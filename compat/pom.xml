<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.pando</groupId>
    <artifactId>pando-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>

  <artifactId>pando-compat</artifactId>
  <name>Pando compat</name>
  <description>Tests that programs and stored data of earlier releases keep working</description>

  <properties>
    <pando.module>dev.pando.compat</pando.module>
    <!-- A library of japicmp names jars in its manifest that Maven keeps elsewhere. -->
    <pando.lint>-Xlint:all,-path</pando.lint>
    <!-- Tests only. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-sql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-cluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-kubernetes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-horde</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-global</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-observer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-opentelemetry</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.pando</groupId>
      <artifactId>pando-donations</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Nodes of both releases must have no complaints in their logs. -->
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
