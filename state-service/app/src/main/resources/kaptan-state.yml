spring:
  application.name: kaptan-state
  jmx.enabled: false
  threads.virtual.enabled: true
server:
  address: 127.0.0.1
  port: 2381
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
  # Raft's own diary: a line for every step of a start and of a snapshot.
  org.apache.ratis: warn
  # A failed start reaches us as an exception.
  org.apache.ratis.util.LifeCycle: "off"
  # Of the PostgreSQL engine: pool, migration and repositories.
  # A database that is away is reported once by whoever needs it, not by each connection and transaction.
  com.zaxxer.hikari: "off"
  org.springframework.transaction.support.TransactionTemplate: "off"
  org.flywaydb: warn
  org.springframework.data: warn
  org.eclipse.jetty: warn
  # A start that fails is reported in one line by whoever started it.
  org.springframework.boot.SpringApplication: "off"
  org.springframework.boot.autoconfigure.logging: error
  org.springframework.boot.web.server.servlet.context: error
