<?xml version="1.0" encoding="UTF-8"?>
<!-- For an example whose parent chooses its libraries and plugins. What the user's repository lacks is downloaded. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.2.0">
  <profiles>
    <profile>
      <id>own-repository</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <repositories>
        <repository><id>own-repository</id><url>@localRepositoryUrl@</url><snapshots><enabled>false</enabled></snapshots></repository>
      </repositories>
      <pluginRepositories>
        <pluginRepository><id>own-repository</id><url>@localRepositoryUrl@</url></pluginRepository>
      </pluginRepositories>
    </profile>
  </profiles>
</settings>
