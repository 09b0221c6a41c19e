observe: [quota]
scenarios:
  charges and releases compute resources:
  - create quota q: {spec: {hard: {pods: "5", requests.cpu: 150m, limits.memory: 1Gi}}}
  - create sized a
  - create sized b code=403
  - succeed pod a
  counts objects that were there before:
  - create configmap a,b
  - create service web: {spec: {type: NodePort}}
  - create quota q: {spec: {hard: {configmaps: "1", services: "5", services.nodeports: "5", count/secrets: "5"}}}
  - delete configmap a
  - delete service web
  requires what it limits:
  - create quota q: {spec: {hard: {cpu: "1"}}}
  - create pod a code=403
  - create limitrange l: {spec: {limits: [{type: Container, default: {cpu: 300m}}]}}
  - create pod a
  follows a change of its limits:
  - create quota q: {spec: {hard: {pods: "5"}}}
  - create sized a
  - merge quota q: {spec: {hard: {pods: null, memory: 1Gi}}}
  selects by quality of service:
  - create quota best: {spec: {hard: {pods: "5"}, scopes: [BestEffort]}}
  - create quota other: {spec: {hard: {pods: "5"}, scopes: [NotBestEffort]}}
  - create pod a,b
  - create sized c
  selects by deadline:
  - create quota q: {spec: {hard: {pods: "5"}, scopes: [Terminating]}}
  - create pod a
  - patch pod a: {spec: {activeDeadlineSeconds: 500}}
  selects by priority class:
  - create priorityclass $ns
  - create quota q: {spec: {hard: {pods: "1"}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [$ns]}]}}}
  - create pod a
  - create pod b: {spec: {priorityClassName: $ns}}
  - create pod c code=403: {spec: {priorityClassName: $ns}}
  charges storage by class:
  - create quota q: {spec: {hard: {requests.storage: 5Gi, $ns.storageclass.storage.k8s.io/persistentvolumeclaims: "1"}}}
  - create classpvc a
  - create classpvc b code=403
  - delete pvc a
  charges a terminating Pod until it is gone:
  - create quota q: {spec: {hard: {pods: "1", count/pods: "1"}}}
  - create pod a
  - delete pod a
  - reap pod a
  charges init containers and extended resources:
  - create quota q: {spec: {hard: {requests.cpu: "5", requests.example.com/gpu: "5"}}}
  - create sized a: {spec: {initContainers: [{name: i, image: "app:1", resources: {limits: {cpu: "2", example.com/gpu: "2"}}}]}}
  counts workloads:
  - create quota q: {spec: {hard: {count/deployments.apps: "1", count/replicasets.apps: "5", replicationcontrollers: "1"}}}
  - create deployment web
  - create deployment other code=403
  - delete deployment web
