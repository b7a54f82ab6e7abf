<?xml version="1.0" encoding="UTF-8"?>
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 http://maven.apache.org/xsd/assembly-component-2.2.0.xsd">
  <files>
    <file><source>../../biplane</source><fileMode>0755</fileMode></file>
    <file><source>../../README.md</source></file>
    <file><source>../../LICENSE</source></file>
    <file><source>../../NOTICE</source></file>
  </files>
  <fileSets>
    <fileSet><directory>../../scenarios</directory><outputDirectory>scenarios</outputDirectory></fileSet>
    <fileSet><directory>../scenario/src/main/resources/io/biplane/scenario/lesson</directory><outputDirectory>lessons</outputDirectory></fileSet>
    <fileSet><directory>../../docs</directory><outputDirectory>docs</outputDirectory></fileSet>
    <fileSet>
      <directory>../../examples</directory><outputDirectory>examples</outputDirectory>
      <excludes><exclude>**/target/**</exclude></excludes>
    </fileSet>
    <fileSet><directory>../../simulations/src</directory><outputDirectory>simulations/src</outputDirectory></fileSet>
    <fileSet><directory>../cli/target/lib/start</directory><outputDirectory>lib/start</outputDirectory></fileSet>
  </fileSets>
  <!-- Under the names that the class path in the command's jar has. -->
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <outputFileNameMapping>${artifact.artifactId}-${artifact.baseVersion}.${artifact.extension}</outputFileNameMapping>
      <useProjectArtifact>false</useProjectArtifact>
    </dependencySet>
  </dependencySets>
</component>
