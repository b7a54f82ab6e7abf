<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.biplane</groupId>
    <artifactId>biplane-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>biplane-examples</artifactId>
  <packaging>pom</packaging>
  <name>Biplane :: examples</name>
  <description>Projects of strangers, each built by a Maven of its own against installed artifacts</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <examples.options>--sun-misc-unsafe-memory-access=allow -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m ${tests.pages}</examples.options>
    <!-- Only -Pthorough builds these. -->
    <examples.skipped>(chaos-test|junit-.*|libraries|own-.*|outage-as-test|spring-shop).pom.xml</examples.skipped>
  </properties>

  <dependencies>
    <!-- Installed for them, with all that it needs. -->
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-spring</artifactId></dependency>
    <!-- The parent of all imports it. -->
    <dependency><groupId>io.biplane</groupId><artifactId>biplane-bom</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The examples' builds read only the user's repository, so this downloads their own libraries into it. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>junit-5.10</id><phase>process-test-resources</phase><goals><goal>get</goal></goals>
            <configuration><artifact>org.junit.jupiter:junit-jupiter:5.10.5</artifact></configuration>
          </execution>
          <execution>
            <id>launcher-5.10</id><phase>process-test-resources</phase><goals><goal>get</goal></goals>
            <configuration><artifact>org.junit.platform:junit-platform-launcher:1.10.5</artifact></configuration>
          </execution>
          <execution>
            <id>pgjdbc</id><phase>process-test-resources</phase><goals><goal>get</goal></goals>
            <configuration><artifact>org.postgresql:postgresql:42.7.15</artifact></configuration>
          </execution>
          <execution>
            <id>hikari</id><phase>process-test-resources</phase><goals><goal>get</goal></goals>
            <configuration><artifact>com.zaxxer:HikariCP:7.1.0</artifact></configuration>
          </execution>
          <execution>
            <id>flyway</id><phase>process-test-resources</phase><goals><goal>get</goal></goals>
            <configuration><artifact>org.flywaydb:flyway-database-postgresql:13.15.0</artifact></configuration>
          </execution>
          <execution>
            <id>hibernate</id><phase>process-test-resources</phase><goals><goal>get</goal></goals>
            <configuration><artifact>org.hibernate.orm:hibernate-core:7.4.18.Final</artifact></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-invoker-plugin</artifactId>
        <configuration>
          <projectsDirectory>${project.basedir}</projectsDirectory>
          <cloneProjectsTo>${project.build.directory}/projects</cloneProjectsTo>
          <pomIncludes><pomInclude>*/pom.xml</pomInclude></pomIncludes>
          <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
          <pomExcludes><pomExclude>%regex[${examples.skipped}]</pomExclude></pomExcludes>
          <settingsFile>settings.xml</settingsFile>
          <goals><goal>test</goal></goals>
          <!-- Neither Maven nor tests run for long enough to be worth more. -->
          <mavenOpts>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m</mavenOpts>
          <properties>
            <argLine>${examples.options}</argLine>
            <!-- Of the projects whose argLine names the agent. -->
            <jvm.options>${examples.options}</jvm.options>
            <!-- Each known bug shows with the first seed. -->
            <biplane.seeds>1</biplane.seeds>
          </properties>
          <postBuildHookScript>../../../readme.groovy</postBuildHookScript>
          <streamLogsOnFailures>true</streamLogsOnFailures>
          <!-- All that they do is to test: with -DskipTests a user only wants what he may depend on. -->
          <skipInstallation>${skipTests}</skipInstallation>
          <skipInvocation>${skipTests}</skipInvocation>
          <!-- What their builds need was needed by ours, and is read from the user's own repository. -->
          <mergeUserSettings>false</mergeUserSettings>
        </configuration>
        <executions>
          <execution><id>examples</id><phase>verify</phase><goals><goal>install</goal><goal>run</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>thorough</id>
      <properties><examples.skipped>none</examples.skipped></properties>
    </profile>
  </profiles>
</project>
