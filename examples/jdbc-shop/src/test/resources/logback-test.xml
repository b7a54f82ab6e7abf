<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%level %logger: %msg%n</pattern></encoder>
  </appender>
  <!-- Both log a stack trace for each connection that a fault breaks. -->
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.hibernate" level="ERROR"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
