<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: who imports this would get the versions of all its libraries too, JUnit's among them. -->
  <groupId>io.biplane</groupId>
  <artifactId>biplane-bom</artifactId>
  <version>0.4.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Biplane :: bom</name>
  <description>The artifacts that are published, with their version, to be imported by builds that use some</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <comments>See LICENSE</comments>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-settings</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-kernel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-checker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-kv</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-kvserver</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-sql</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-sqlserver</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-recovery</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-scenario</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-testbed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-jdbc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-explain</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-runner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-report</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-spring</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-clustered</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-search</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-cli</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
