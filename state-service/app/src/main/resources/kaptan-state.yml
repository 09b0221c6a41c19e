spring:
  application.name: kaptan-state
  jmx.enabled: false
  threads.virtual.enabled: true
server:
  address: 127.0.0.1
  # This port has no authentication, so it is open only on request.
  port: -1
management:
  endpoints:
    web:
      base-path: /
      path-mapping:
        health: healthz
        prometheus: metrics
      exposure.include: health,prometheus
  endpoint.health.show-details: always
logging.level:
  # Ratis logs every step of a start and of a snapshot.
  org.apache.ratis: warn
  # A failed start is reported as an exception.
  org.apache.ratis.util.LifeCycle: "off"
  # The PostgreSQL engine's pool, migrations and repositories.
  # The engine reports a database outage once, instead of for each connection and transaction.
  com.zaxxer.hikari: "off"
  org.springframework.transaction.support.TransactionTemplate: "off"
  org.springframework.data: warn
  org.eclipse.jetty: warn
  # The caller reports a failed start in one line.
  org.springframework.boot.SpringApplication: "off"
  org.springframework.boot.autoconfigure.logging: error
  org.springframework.boot.web.server.servlet.context: error
