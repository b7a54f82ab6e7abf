<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.biplane</groupId>
  <artifactId>biplane-parent</artifactId>
  <version>0.4.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Biplane</name>
  <description>Deterministic simulator of a virtualized, distributed SQL cluster</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <comments>See LICENSE</comments>
    </license>
  </licenses>

  <modules>
    <module>modules/bom</module>
    <module>modules/testkit</module>
    <module>modules/base</module>
    <module>modules/settings</module>
    <module>modules/kernel</module>
    <module>modules/raft</module>
    <module>modules/checker</module>
    <module>modules/storage</module>
    <module>modules/kv</module>
    <module>modules/kvserver</module>
    <module>modules/sql</module>
    <module>modules/sqlserver</module>
    <module>modules/recovery</module>
    <module>modules/node</module>
    <module>modules/scenario</module>
    <module>modules/testbed</module>
    <module>modules/jdbc</module>
    <module>modules/explain</module>
    <module>modules/runner</module>
    <module>modules/report</module>
    <module>modules/gateway</module>
    <module>modules/junit</module>
    <module>modules/spring</module>
    <module>modules/clustered</module>
    <module>modules/search</module>
    <module>modules/cli</module>
    <module>modules/dist</module>
    <module>modules/architecture</module>
    <module>modules/bench</module>
    <module>simulations</module>
    <module>examples</module>
    <!-- Last, since their tests keep two cores busy while the single-threaded ones finish. -->
    <module>modules/integration</module>
    <module>modules/acceptance</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <akka.version>2.8.5</akka.version>
    <jackson.version>2.23.1</jackson.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <!-- 2026.3 depends on artifacts that are not on Maven Central. -->
    <chronicle-map.version>2026.1</chronicle-map.version>
    <antlr.version>4.13.2</antlr.version>
    <jte.version>3.2.5</jte.version>
    <picocli.version>4.7.7</picocli.version>
    <pgjdbc.version>42.7.15</pgjdbc.version>
    <prometheus.version>1.10.0</prometheus.version>
    <re2j.version>1.9</re2j.version>
    <stringprep.version>2.5</stringprep.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <junit.version>6.1.3</junit.version>
    <asm.version>9.11.1</asm.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <flyway.version>13.15.0</flyway.version>
    <hibernate.version>7.4.18.Final</hibernate.version>
    <!-- The last release under Apache-2.0. -->
    <liquibase.version>4.33.0</liquibase.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- The compiler creates this folder. Under this name it marks classes that were not linted; see profile "relint". -->
    <compiler.generated>${project.build.directory}/unlinted</compiler.generated>
    <!-- Chronicle Map defines classes at run time and compiles some with the JDK's own javac. -->
    <jvm.opens>--sun-misc-unsafe-memory-access=allow --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.lang.reflect=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED -Dchronicle.analytics.disable=true -Dchronicle.announcer.disable=true</jvm.opens>
    <!-- Which tests run when. -->
    <surefire.excludedGroups>slow,nightly</surefire.excludedGroups>
    <surefire.groups/>
    <skipTests>false</skipTests>
    <tests.parallel>true</tests.parallel>
    <!-- Most classes of tests are over before the second compiler has earned its time. -->
    <tests.compilers>-XX:TieredStopAtLevel=1</tests.compilers>
    <tests.compilers.both>-XX:FreqInlineSize=100 -XX:InlineSmallCode=1000</tests.compilers.both>
    <!-- For modules that run long enough for C2 only when their slow tests run too. -->
    <tests.compilers.long>-XX:TieredStopAtLevel=1</tests.compilers.long>
    <!-- Room from the beginning: a heap, or a space of classes, that has to grow is collected in full each time. -->
    <tests.memory>-Xms1g -Xmx3g -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC</tests.memory>
    <!-- Set by the profile "large-pages". -->
    <tests.pages/>
    <!-- The compiler's warnings end the build. -->
    <warnings.fail>true</warnings.fail>
    <!-- Set by the profile "coverage". -->
    <coverage.agent/>
    <!-- Set by modules whose tests need Biplane's Java agent. -->
    <tests.agent/>
    <jacoco.version>0.8.16</jacoco.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-bom_2.13</artifactId><version>${akka.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- What is published is listed there. -->
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-bom</artifactId><version>${project.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.biplane</groupId><artifactId>biplane-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-map</artifactId><version>${chronicle-map.version}</version>
        <exclusions>
          <exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion>
          <exclusion><groupId>net.openhft</groupId><artifactId>affinity</artifactId></exclusion>
          <exclusion><groupId>net.java.dev.jna</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.github.jnr</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.ow2.asm</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-typed_2.13</artifactId><version>${akka.version}</version>
        <exclusions>
          <!-- For distributed data that is kept on disk, which nothing here is. -->
          <exclusion><groupId>org.lmdbjava</groupId><artifactId>lmdbjava</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>${asm.version}</version></dependency>
      <dependency><groupId>org.antlr</groupId><artifactId>antlr4-runtime</artifactId><version>${antlr.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${pgjdbc.version}</version>
        <exclusions>
          <!-- Annotations that nothing reads at run time. -->
          <exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency>
        <groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version>
        <exclusions>
          <!-- Annotations that nothing reads at run time. -->
          <exclusion><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.ongres.stringprep</groupId><artifactId>stringprep</artifactId><version>${stringprep.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${hibernate.version}</version></dependency>
      <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><version>${liquibase.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <failOnWarning>${warnings.fail}</failOnWarning>
            <fork>false</fork>
            <proc>none</proc>
            <generatedSourcesDirectory>${compiler.generated}</generatedSourcesDirectory>
            <compilerArgs>
              <!-- Text joined by a call site of its own costs a millisecond at its first use. -->
              <arg>-XDstringConcat=inline</arg>
              <!-- Not: resources that are opened for their closing alone, annotations without a processor, class paths,
                   and constructors that register their object. -->
              <arg>-Xlint:all,-try,-processing,-path,-options,-classfile,-this-escape</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>@{coverage.agent} ${tests.agent} ${jvm.opens} ${tests.compilers} ${tests.pages} ${tests.memory}</argLine>
            <excludedGroups>${surefire.excludedGroups}</excludedGroups>
            <groups>${surefire.groups}</groups>
            <trimStackTrace>false</trimStackTrace>
            <!-- A simulation is one thread with a state of its own, so classes of tests run beside each other. -->
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = ${tests.parallel}
                junit.jupiter.execution.parallel.mode.default = same_thread
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 2
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = 2
              </configurationParameters>
            </properties>
            <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
              <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
            </statelessTestsetReporter>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-invoker-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.antlr</groupId><artifactId>antlr4-maven-plugin</artifactId><version>${antlr.version}</version></plugin>
        <plugin><groupId>gg.jte</groupId><artifactId>jte-maven-plugin</artifactId><version>${jte.version}</version></plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/*/java/**/*.java</include></includes>
              <palantirJavaFormat><version>2.103.0</version><style>AOSP</style><formatJavadoc>true</formatJavadoc></palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>guards</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version><message>Biplane builds with Maven 3.10 or newer.</message></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version><message>Biplane builds with a JDK 25 or newer.</message></requireJavaVersion>
                <bannedDependencies>
                  <excludes>
                    <exclude>com.typesafe.akka:*:[2.8.6,)</exclude>
                    <exclude>com.typesafe.akka:*:(,2.8.5)</exclude>
                    <exclude>net.openhft:chronicle-analytics</exclude>
                    <exclude>org.scalatest:*</exclude>
                  </excludes>
                  <message>Akka stays at 2.8.5 exactly: later 2.8.x are not under Apache-2.0 yet (NOTICE). chronicle-analytics phones home. ScalaTest is not used.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A simulation waits for memory. The log option hides the warning where large pages are off. -->
    <profile>
      <id>large-pages</id>
      <activation><file><exists>/sys/kernel/mm/transparent_hugepage/enabled</exists></file></activation>
      <properties><tests.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</tests.pages></properties>
    </profile>
    <!-- Later compilers add warnings. JDK 25 is the one whose warnings fail the build. -->
    <profile>
      <id>later-jdk</id>
      <activation><jdk>[26,)</jdk></activation>
      <properties><warnings.fail>false</warnings.fail></properties>
    </profile>
    <!-- The format check, Error Prone and NullAway. -Dlint.skip turns them off. -->
    <profile>
      <id>lint</id>
      <activation><property><name>!lint.skip</name></property></activation>
      <properties>
        <compiler.generated>${project.build.directory}/generated-sources/annotations</compiler.generated>
        <!-- All errors, and the three warnings that have found bugs here. -->
        <lint.errorprone>-Xplugin:ErrorProne -XepDisableAllWarnings -XepDisableWarningsInGeneratedCode -Xep:InvalidLink:ERROR -Xep:RedundantControlFlow:ERROR -Xep:ModifiedButNotUsed:ERROR</lint.errorprone>
        <!-- Nullness is checked in @NullMarked packages and classes, and not in tests. -->
        <lint.main>${lint.errorprone} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</lint.main>
        <lint.tests>${lint.errorprone} -Xep:NullAway:OFF</lint.tests>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                </compilerArgs>
                <compilerArgument>${lint.main}</compilerArgument>
                <testCompilerArgument>${lint.tests}</testCompilerArgument>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution><id>format-check</id><phase>process-sources</phase><goals><goal>check</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The compiler would take classes from a build without linters, such as the launcher's, to be up to date. -->
    <profile>
      <id>relint</id>
      <activation>
        <property><name>!lint.skip</name></property>
        <file><exists>${basedir}/target/unlinted</exists></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>remove-unlinted</id><phase>initialize</phase><goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes><include>unlinted/**</include><include>classes/**</include><include>test-classes/**</include><include>maven-status/**</include></includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Builds the artifacts only: no linters, and tests are neither compiled nor run. -->
    <profile>
      <id>quick</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <skipTests>true</skipTests>
        <spotless.check.skip>true</spotless.check.skip>
        <lint.main>-XDlint=off</lint.main>
        <lint.tests>-XDlint=off</lint.tests>
        <compiler.generated>${project.build.directory}/unlinted</compiler.generated>
      </properties>
    </profile>
    <!-- Adds the console's browser tests, which need chromium and chromedriver on the PATH. -->
    <profile>
      <id>ui</id>
      <modules><module>modules/ui</module></modules>
    </profile>
    <profile>
      <id>thorough</id>
      <properties>
        <surefire.excludedGroups>nightly</surefire.excludedGroups>
        <tests.compilers.long>${tests.compilers.both}</tests.compilers.long>
      </properties>
    </profile>
    <profile>
      <id>nightly</id>
      <properties>
        <surefire.excludedGroups/>
        <surefire.groups>nightly</surefire.groups>
        <tests.compilers>${tests.compilers.both}</tests.compilers>
        <tests.compilers.long>${tests.compilers.both}</tests.compilers.long>
      </properties>
    </profile>
    <!-- Prints how much of a module's lines and branches its own tests run. A figure, no gate; -Pcoverage. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>${jacoco.version}</version>
            <executions>
              <execution><id>agent</id><goals><goal>prepare-agent</goal></goals><configuration><propertyName>coverage.agent</propertyName></configuration></execution>
              <execution><id>pages</id><phase>verify</phase><goals><goal>report</goal></goals></execution>
              <execution>
                <id>figure</id><phase>verify</phase><goals><goal>check</goal></goals>
                <configuration>
                  <!-- Asking for all of it makes JaCoCo say how much there is. -->
                  <haltOnFailure>false</haltOnFailure>
                  <rules>
                    <rule>
                      <limits>
                        <limit><counter>LINE</counter><minimum>1.00</minimum></limit>
                        <limit><counter>BRANCH</counter><minimum>1.00</minimum></limit>
                      </limits>
                    </rule>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
