<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.biplane</groupId>
    <artifactId>biplane-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>biplane-simulations</artifactId>
  <name>Biplane :: simulations</name>
  <description>Chaos suites as a user writes them</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- An ordinary build has one seed of each test. The profile below ends this one. -->
      <id>one-seed</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><systemPropertyVariables><biplane.seeds>1</biplane.seeds></systemPropertyVariables></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- More seeds than an ordinary build has are enough for both compilers. -->
      <id>many-seeds</id>
      <activation><property><name>biplane.seeds</name></property></activation>
      <properties><tests.compilers>${tests.compilers.both}</tests.compilers></properties>
    </profile>
  </profiles>
</project>
