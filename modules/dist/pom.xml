<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.biplane</groupId>
    <artifactId>biplane-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>biplane-dist</artifactId>
  <packaging>pom</packaging>
  <name>Biplane :: dist</name>
  <description>The delivery archive: command, scenarios, documents</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- -Pthorough tests the archive with a Java of its own too. -->
    <with-java.skip>true</with-java.skip>
    <!-- JBang, and a repository for it to read, serve a slow test alone. -->
    <jbang.skip>true</jbang.skip>
    <jbang.version>0.132.1</jbang.version>
    <!-- What the command needs of a Java; no compiler. -->
    <runtime.modules>java.base,java.compiler,java.desktop,java.management,java.naming,java.sql,jdk.crypto.ec,jdk.httpserver,jdk.jfr,jdk.management,jdk.unsupported,jdk.zipfs</runtime.modules>
  </properties>

  <dependencies>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-cli</artifactId><scope>runtime</scope></dependency>
    <!-- The parent of all imports it, so JBang reads it. -->
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-bom</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration>
              <finalName>biplane-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors><descriptor>src/main/assembly/archive.xml</descriptor></descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jbang</id><phase>pre-integration-test</phase><goals><goal>copy</goal></goals>
            <configuration>
              <skip>${jbang.skip}</skip>
              <artifactItems>
                <artifactItem><groupId>dev.jbang</groupId><artifactId>jbang-cli</artifactId><version>${jbang.version}</version><classifier>all</classifier><destFileName>jbang.jar</destFileName></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/jbang</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-invoker-plugin</artifactId>
        <executions>
          <execution>
            <id>jbang</id><phase>pre-integration-test</phase><goals><goal>install</goal></goals>
            <configuration>
              <skipInstallation>${jbang.skip}</skipInstallation>
              <scope>test</scope>
              <localRepositoryPath>${project.build.directory}/jbang/repository</localRepositoryPath>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Tests unpack the archive, so they run after it was made. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution><id>tests</id><phase>test-compile</phase><goals><goal>testCompile</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id><phase>integration-test</phase><goals><goal>test</goal></goals>
            <configuration>
              <systemPropertyVariables>
                <biplane.archive>${project.build.directory}/biplane-${project.version}.tar.gz</biplane.archive>
                <biplane.runtime.modules>${runtime.modules}</biplane.runtime.modules>
                <biplane.jbang>${project.build.directory}/jbang</biplane.jbang>
                <biplane.downloads>${settings.localRepository}</biplane.downloads>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>thorough</id>
      <properties>
        <with-java.skip>${skipTests}</with-java.skip>
        <jbang.skip>false</jbang.skip>
      </properties>
    </profile>
    <profile>
      <id>nightly</id>
      <properties><jbang.skip>false</jbang.skip></properties>
    </profile>
    <!-- The same with a Java of its own, made by jlink; -P'!with-java' leaves it out. -->
    <profile>
      <id>with-java</id>
      <activation><file><exists>${java.home}/bin/jlink</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>runtime</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <delete dir="${project.build.directory}/runtime"/>
                    <exec executable="${java.home}/bin/jlink" failonerror="true">
                      <arg value="--add-modules"/><arg value="${runtime.modules}"/>
                      <!-- By which the launcher knows the version, and which AOT cache fits. -->
                      <arg value="--release-info"/><arg value="${java.home}/release"/>
                      <arg value="--generate-cds-archive"/><arg value="--no-header-files"/><arg value="--no-man-pages"/>
                      <arg value="--output"/><arg value="${project.build.directory}/runtime"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>with-java</id><phase>package</phase><goals><goal>single</goal></goals>
                <configuration>
                  <finalName>biplane-${project.version}</finalName>
                  <tarLongFileMode>posix</tarLongFileMode>
                  <descriptors><descriptor>src/main/assembly/with-java.xml</descriptor></descriptors>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>with-java</id><phase>integration-test</phase><goals><goal>test</goal></goals>
                <configuration>
                  <skipTests>${with-java.skip}</skipTests>
                  <includes><include>**/*ArchiveTest.java</include></includes>
                  <systemPropertyVariables><biplane.archive>${project.build.directory}/biplane-${project.version}-with-java.tar.gz</biplane.archive></systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
