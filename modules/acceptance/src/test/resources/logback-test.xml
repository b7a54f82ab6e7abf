<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <logger name="net.openhft" level="WARN"/>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
