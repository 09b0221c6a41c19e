spring:
  main:
    banner-mode: "off"
    log-startup-info: false
  jmx:
    enabled: false
  threads:
    virtual:
      enabled: true
logging:
  register-shutdown-hook: false
  level:
    org.eclipse.jetty: warn
    org.springframework: error
    # The main class reports a failed start in one line.
    org.springframework.boot.SpringApplication: "off"
    org.springframework.boot.diagnostics: "off"
