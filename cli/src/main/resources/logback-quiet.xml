<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %msg%n</pattern>
    </encoder>
  </appender>
  <!-- These log every heartbeat and segment. The services log what matters. -->
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <logger name="org.springframework" level="WARN"/>
  <logger name="io.fabric8" level="WARN"/>
  <logger name="io.grpc" level="WARN"/>
  <root level="ERROR">
    <appender-ref ref="out"/>
  </root>
</configuration>
