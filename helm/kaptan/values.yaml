# One image contains all services; see the Dockerfile.
image:
  repository: kaptan
  tag: latest
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The server URL in the administrator's kubeconfig. The default works with `kubectl port-forward`.
server: https://127.0.0.1:6443
# Additional names and IPs for the API server's certificate, such as a load balancer's.
hosts: []
# The Kubernetes release whose API is served, such as "1.34". The default is the latest.
kubernetesVersion: ""
# The Service and Pod CIDRs of the inner cluster.
serviceCidr: 10.96.0.0/16
podCidr: 10.244.0.0/16

# The number of store members: 1, 3 or 5. It cannot be changed after installation.
state:
  replicas: 3
  storage: 2Gi
  storageClass: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}

gateway:
  replicas: 2
  service:
    type: ClusterIP
    annotations: {}
  resources:
    requests: {cpu: 200m, memory: 320Mi}
    limits: {memory: 1Gi}

# One replica is the leader; the others stand by.
scheduler:
  replicas: 2
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}

controller:
  replicas: 2
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}

# Simulated nodes: Pods become Ready, but nothing is executed.
simulatedNodes:
  count: 1
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}

# The log format: text, or json for one object per line.
loggingFormat: text

nodeSelector: {}
tolerations: []
affinity: {}
