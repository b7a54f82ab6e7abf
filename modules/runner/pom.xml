<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.biplane</groupId>
    <artifactId>biplane-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>biplane-runner</artifactId>
  <name>Biplane :: runner</name>
  <description>Runs a scenario on the testbed: steps, expectations, swarms and results</description>

  <dependencies>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-explain</artifactId></dependency>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-scenario</artifactId></dependency>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- The module "acceptance" runs these tests then. -->
    <profile><id>one-jvm</id><properties><skipTests>true</skipTests></properties></profile>
  </profiles>
</project>
