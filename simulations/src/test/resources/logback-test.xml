<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <!-- Nodes whose disks fail end by exceptions: a line each, without the stack. -->
    <encoder><pattern>%level %logger{20} %msg%nopex%n</pattern></encoder>
  </appender>
  <logger name="net.openhft" level="WARN"/>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
