# One image has all services; see cli/Dockerfile.
image:
  repository: kaptan
  tag: latest
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The URL in the administrator's kubeconfig. By default the way of `kubectl port-forward`.
server: https://127.0.0.1:6443
# More names and addresses under which the API is reached, such as that of a load balancer.
hosts: []
# Addresses of the inner cluster's Services and Pods.
serviceCidr: 10.96.0.0/16
podCidr: 10.244.0.0/16

# Members of the store: 1, 3 or 5. The number is fixed when the release is installed.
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

# One leads, the others wait.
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

# Nodes whose containers only seem to run: their Pods get Ready, and nothing is executed.
simulatedNodes:
  count: 1
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}

# Logs as text, or as json: one object a line.
loggingFormat: text

nodeSelector: {}
tolerations: []
affinity: {}
