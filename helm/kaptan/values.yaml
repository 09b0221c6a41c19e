# One image contains all services; see the Dockerfile.
image:
  repository: kaptan
  tag: latest
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The server URL in the administrator's kubeconfig. For a local one, the notes print a `kubectl port-forward`.
server: https://127.0.0.1:6443
# Additional names and IPs for the API server's certificate, such as a load balancer's.
hosts: []
# The Kubernetes release whose API is served, such as "1.34". The default is the latest.
kubernetesVersion: ""
# The Service and Pod CIDRs of the inner cluster.
serviceCidr: 10.96.0.0/16
podCidr: 10.244.0.0/16
# ipv4, ipv6 or dual; it cannot be changed later. The IPv6 ranges are fd00:10:96::/112 and fd00:10:244::/56.
ipFamily: ipv4

# Each service takes extraArgs, such as --kaptan.gateway.anonymous=false (docs/reference/configuration.md), and extraEnv, extraVolumes
# and extraVolumeMounts in the format of a Pod.
state:
  # The number of store members: 1, 3 or 5. Without PostgreSQL, it cannot be changed after installation.
  replicas: 3
  storage: 2Gi
  storageClass: ""
  # With a URL such as jdbc:postgresql://HOST:5432/DATABASE, the members keep their data there instead of in volumes.
  postgresql:
    url: ""
    username: kaptan
    # A Secret with the key `password`.
    secretName: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}
  extraArgs: []
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Allows an upgrade to another kind of store. Set it after kaptan migrate-state.
storeMigrated: false

# With endpoints such as https://HOST:2379, the API servers use that etcd, and the chart installs no store.
externalEtcd:
  endpoints: []
  # For https, a Secret with the keys ca.crt, tls.crt and tls.key.
  secretName: ""

gateway:
  replicas: 2
  service:
    type: ClusterIP
    annotations: {}
    externalIPs: []
  resources:
    requests: {cpu: 200m, memory: 320Mi}
    limits: {memory: 1Gi}
  extraArgs: []
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# One replica is the leader; the others stand by.
scheduler:
  replicas: 2
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  extraArgs: []
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

controller:
  replicas: 2
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  extraArgs: []
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Simulated nodes: Pods become Ready, but nothing is executed.
simulatedNodes:
  count: 1
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  extraArgs: []
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Lets hosts join as nodes with `kaptan join`. The controllers then get the CA's key, to sign the certificates of nodes.
join:
  # The IP at which those hosts and their Pods reach port 6443 of the gateway's Service, such as a load balancer's.
  address: ""

# With an issuerUrl, the API accepts the ID tokens of that provider, and both UIs offer to sign in there.
oidc:
  issuerUrl: ""
  clientId: ""
  # For a confidential client, a Secret with the key `client-secret`.
  secretName: ""
  # The CA of the provider's certificate as PEM, unless it is a public one.
  ca: ""
  scopes: [openid, profile, email]
  usernameClaim: sub
  usernamePrefix: "oidc:"
  groupsClaim: groups
  groupsPrefix: "oidc:"

audit:
  # With the rules of an audit Policy, the API servers write audit events to their standard output.
  rules: []
  omitStages: [RequestReceived]
  # A Secret with the key `kubeconfig`. Events then go to that webhook instead.
  webhookSecretName: ""

# With a host, an Ingress exposes the API. Client certificates reach it only if the controller passes TLS through.
ingress:
  host: ""
  className: ""
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    nginx.ingress.kubernetes.io/ssl-passthrough: "true"

# With a host, a TLSRoute exposes the API. The parents are Gateways with a TLS listener in Passthrough mode.
tlsRoute:
  host: ""
  parentRefs: []

# Needs the CRDs of the Prometheus Operator. The store then serves its metrics without authentication.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

# Admits only the connections that the services need. The lists hold NetworkPolicy peers.
networkPolicy:
  enabled: false
  # The clients of the API outside this release. An empty list admits all.
  apiClients: []
  # The scrapers of metrics. An empty list admits none.
  metricsClients: []

# The log format: text, or json for one object per line.
loggingFormat: text

nodeSelector: {}
tolerations: []
affinity: {}
