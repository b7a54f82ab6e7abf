<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%level %thread %logger: %msg%n</pattern></encoder>
  </appender>
  <!-- The libraries log a stack trace for each fault. To read them for one seed, add -Dlog=WARN. -->
  <root level="${log:-OFF}"><appender-ref ref="console"/></root>
</configuration>
