<configuration>
  <!-- No appender, since nodes die here by the hundred. Warnings still reach the logs in a run's folder. -->
  <root level="WARN"/>
</configuration>
