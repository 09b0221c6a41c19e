<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- Failures arrive as exceptions; Ratis traces them besides. -->
  <logger name="org.apache.ratis.util.LifeCycle" level="off"/>
  <logger name="org.apache.ratis" level="warn"/>
  <logger name="io.netty" level="warn"/>
  <logger name="io.grpc" level="warn"/>
  <root level="info"><appender-ref ref="console"/></root>
</configuration>
