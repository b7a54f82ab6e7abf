<!-- Logs of nodes go to their files in the run's folder; standard error gets only what a user has to know. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>ERROR</level>
    </filter>
    <filter class="io.biplane.cli.process.OutsideSimulations"/>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>biplane: %level %logger{0}: %msg%n%ex{3}</pattern>
    </encoder>
  </appender>
  <logger name="io.biplane.sqlserver.session" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
