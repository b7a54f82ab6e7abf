<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.biplane</groupId>
    <artifactId>biplane-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>biplane-acceptance</artifactId>
  <name>Biplane :: acceptance</name>
  <description>Whole runs as tests: the golden runs, the delivered scenarios and the swarm gate</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <tests.compilers>${tests.compilers.long}</tests.compilers>
    <!-- Each class has two threads of its own. -->
    <tests.parallel>false</tests.parallel>
  </properties>

  <dependencies>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-cli</artifactId><scope>test</scope></dependency>
    <!-- For RunFingerprint and Batches alone. -->
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-bench</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- Also runs the tests of the other modules that boot clusters, so that the same code is compiled to machine code once.
         Those tests name their files as "../MODULE/src/test/…", which is right from both folders. -->
    <profile>
      <id>one-jvm</id>
      <properties><tests.parallel>true</tests.parallel></properties>
      <dependencies>
        <!-- For the order of the build. -->
        <dependency><groupId>io.biplane</groupId><artifactId>biplane-integration</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>gather-tests</id><phase>process-test-classes</phase><goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <sync todir="${project.build.directory}/gathered-tests">
                      <fileset dir="${project.build.testOutputDirectory}"/>
                      <fileset dir="../kvserver/target/test-classes" excludes="logback-test.xml"/>
                      <fileset dir="../testbed/target/test-classes" excludes="logback-test.xml"/>
                      <fileset dir="../runner/target/test-classes" excludes="logback-test.xml"/>
                      <fileset dir="../report/target/test-classes" excludes="logback-test.xml"/>
                      <fileset dir="../search/target/test-classes" excludes="logback-test.xml"/>
                      <fileset dir="../integration/target/test-classes" excludes="logback-test.xml"/>
                    </sync>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><testClassesDirectory>${project.build.directory}/gathered-tests</testClassesDirectory></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
