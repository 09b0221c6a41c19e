apiVersion: v1
kind: ResourceQuota
metadata: {name: mem-cpu-demo}
spec: {hard: {requests.cpu: "1", requests.memory: 1Gi, limits.cpu: "2", limits.memory: 2Gi}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: object-quota-demo}
spec: {hard: {persistentvolumeclaims: "1", services.loadbalancers: "2", services.nodeports: "0", count/deployments.apps: "2"}}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high-priority}
value: 1000000
globalDefault: false
description: For important services only.
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: pods-high}
spec:
  hard: {cpu: "1000", memory: 200Gi, pods: "10"}
  scopeSelector: {matchExpressions: [{operator: In, scopeName: PriorityClass, values: [high-priority]}]}
---
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits:
    - type: Container
      default: {memory: 512Mi, cpu: "1"}
      defaultRequest: {memory: 256Mi, cpu: 500m}
      max: {memory: 1Gi}
      min: {memory: 64Mi}
---
apiVersion: v1
kind: Pod
metadata: {name: unmeasured}
spec:
  containers: [{name: app, image: nginx}]
  priorityClassName: high-priority
--- # promised
- apiVersion: v1
  kind: Pod
  spec:
    priority: 1000000
    preemptionPolicy: PreemptLowerPriority
    containers: [{resources: {requests: {memory: 256Mi, cpu: 500m}, limits: {memory: 512Mi, cpu: "1"}}}]
  status: {phase: Running}
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: mem-cpu-demo}
  status: {used: {requests.cpu: 500m, requests.memory: 256Mi, limits.cpu: "1", limits.memory: 512Mi}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: pods-high}, status: {used: {pods: "1", cpu: 500m, memory: 256Mi}}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: object-quota-demo}, status: {used: {services.nodeports: "0"}}}
