# Every feature of the chart that works with the built-in store and simulated nodes.
serviceCidr: 10.112.0.0/20
oidc: {issuerUrl: "https://127.0.0.1:1/realms/kaptan", clientId: kaptan, secretName: client, usernameClaim: email}
audit:
  rules: [{level: Metadata, verbs: [create], resources: [{group: apps}]}]
ingress: {host: ingress.example}
tlsRoute: {host: route.example, parentRefs: [{name: public}]}
serviceMonitor: {enabled: true, labels: {release: prometheus}}
networkPolicy:
  enabled: true
  metricsClients: [{podSelector: {matchLabels: {run: scraper}}}]
state: &extras
  extraArgs: [--logging.level.dev.kaptan=info]
  extraEnv: [{name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1"}]
  extraVolumes: [{name: extra, emptyDir: {}}]
  extraVolumeMounts: [{name: extra, mountPath: /extra}]
gateway: *extras
scheduler: *extras
controller: *extras
simulatedNodes: *extras
