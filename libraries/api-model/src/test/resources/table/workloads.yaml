apiVersion: apps/v1
kind: Deployment
metadata: {name: web, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {replicas: 3, selector: {matchLabels: {app: web}, matchExpressions: [{key: tier, operator: In, values: [b, a]}]}, template: {spec: {containers: [{name: a, image: nginx:1.27}, {name: b, image: busybox:1.36}]}}}
status: {replicas: 3, readyReplicas: 2, updatedReplicas: 1, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-5d4, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {spec: {containers: [{name: a, image: nginx:1.27}]}}}
status: {replicas: 2}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec: {replicas: 1, selector: {b: '2', a: '1'}, template: {spec: {containers: [{name: a, image: x}]}}}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: r, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, controller: true}]}
revision: 4
---
apiVersion: v1
kind: PodTemplate
metadata: {name: t}
template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}
