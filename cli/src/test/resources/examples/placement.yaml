# The nodes are in zones a, a, b and b. The last one is for the control plane.
apiVersion: apps/v1
kind: Deployment
metadata: {name: spread}
spec:
  replicas: 3
  selector: {matchLabels: {foo: bar}}
  template:
    metadata: {labels: {foo: bar}}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: {matchLabels: {foo: bar}}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {foo: bar}}
          matchLabelKeys: [pod-template-hash]
      containers: [{name: pause, image: "example.org/pause:3.1"}]
---
apiVersion: v1
kind: Pod
metadata: {name: with-node-affinity}
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b, c]}]
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 1
          preference: {matchExpressions: [{key: another-node-label-key, operator: In, values: [some-value]}]}
  containers: [{name: with-node-affinity, image: "example.org/pause:3.8"}]
---
apiVersion: v1
kind: Pod
metadata: {name: on-the-control-plane}
spec:
  nodeSelector: {kubernetes.io/hostname: node-4}
  tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
  containers: [{name: nginx, image: nginx, imagePullPolicy: IfNotPresent}]
---
apiVersion: v1
kind: Pod
metadata: {name: not-tolerating}
spec:
  nodeSelector: {kubernetes.io/hostname: node-4}
  containers: [{name: nginx, image: nginx}]
---
apiVersion: v1
kind: Pod
metadata: {name: gated}
spec:
  schedulingGates: [{name: example.com/foo}, {name: example.com/bar}]
  containers: [{name: pause, image: "example.org/pause:3.6"}]
--- # promised
- {apiVersion: apps/v1, kind: Deployment, status: {readyReplicas: 3}}
- {apiVersion: v1, kind: Pod, metadata: {labels: {foo: bar}}, spec: {nodeName: node-1}}
- {apiVersion: v1, kind: Pod, metadata: {labels: {foo: bar}}, spec: {nodeName: node-2}}
- {apiVersion: v1, kind: Pod, metadata: {labels: {foo: bar}}, spec: {nodeName: node-3}}
- {apiVersion: v1, kind: Pod, metadata: {name: with-node-affinity}, spec: {nodeName: node-3}, status: {phase: Running}}
- {apiVersion: v1, kind: Pod, metadata: {name: on-the-control-plane}, spec: {nodeName: node-4}, status: {phase: Running}}
- apiVersion: v1
  kind: Pod
  metadata: {name: not-tolerating}
  status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: gated}
  status: {conditions: [{type: PodScheduled, status: "False", reason: SchedulingGated}]}
