<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.biplane</groupId>
    <artifactId>biplane-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>biplane-cli</artifactId>
  <name>Biplane :: cli</name>
  <description>The biplane command</description>

  <properties>
    <!-- sun.misc.Signal alone hears a second Ctrl-C, and nothing switches the compiler's warning about it off. -->
    <warnings.fail>false</warnings.fail>
    <tests.compilers>${tests.compilers.long}</tests.compilers>
  </properties>

  <dependencies>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-search</artifactId></dependency>
    <!-- Found as a service, so that commands without sockets load nothing of it. -->
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-gateway</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <!-- Reads junit.xml as build servers' reports do. -->
    <dependency><groupId>org.apache.maven.surefire</groupId><artifactId>surefire-report-parser</artifactId><version>3.7.0</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- What "schema" prints as the reference. -->
        <directory>../../docs/reference</directory>
        <includes><include>scenario-reference.md</include></includes>
        <targetPath>io/biplane/cli/command</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Beside its libraries, as in the delivery archive. -->
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
          <archive>
            <manifest>
              <mainClass>io.biplane.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <!-- Made below; one that is not there is passed over. -->
              <Class-Path>start/generated.jar</Class-Path>
              <Add-Opens>java.base/java.lang java.base/java.lang.reflect</Add-Opens>
              <Add-Exports>jdk.compiler/com.sun.tools.javac.file java.base/sun.nio.ch java.base/jdk.internal.ref</Add-Exports>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory><includeScope>runtime</includeScope></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- What makes each start faster, and lets a Java without a compiler run it (docs/reference/installation.md). -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>start</id><phase>package</phase><goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="lib" value="${project.build.directory}/lib"/>
                <property name="picocli" value="${lib}/picocli-${picocli.version}.jar"/>
                <copy todir="${lib}/start" overwrite="true"><fileset dir="src/main/start"/></copy>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg line="${jvm.opens} -XX:TieredStopAtLevel=1"/>
                  <arg value="-cp"/><arg value="${lib}/${project.build.finalName}.jar"/>
                  <arg value="io.biplane.cli.start.StartFiles"/>
                  <arg value="${lib}/start"/><arg value="${picocli}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
