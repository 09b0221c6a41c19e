apiVersion: v1
kind: Node
metadata: {name: n1, creationTimestamp: '2026-01-01T00:00:00Z', labels: {node-role.kubernetes.io/worker: '', node-role.kubernetes.io/control-plane: ''}}
spec: {unschedulable: true}
status: {conditions: [{type: Ready, status: 'True'}], addresses: [{type: InternalIP, address: 10.0.0.1}], nodeInfo: {kubeletVersion: v1.36.0, osImage: Debian, kernelVersion: '6.1', containerRuntimeVersion: docker://20.10}}
---
apiVersion: v1
kind: Node
metadata: {name: n2}
status: {conditions: [{type: Ready, status: Unknown}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3}
---
apiVersion: v1
kind: Namespace
metadata: {name: default, creationTimestamp: '2026-01-01T00:00:00Z'}
status: {phase: Active}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: n1}
spec: {holderIdentity: n1}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: c}
data: {a: b}
binaryData: {c: ZA==}
---
apiVersion: v1
kind: Secret
metadata: {name: s}
type: Opaque
data: {a: YQ==}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
preemptionPolicy: Never
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: view, creationTimestamp: '2026-01-01T00:00:00Z'}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b}
roleRef: {kind: ClusterRole, name: view}
subjects: [{kind: User, name: a}, {kind: User, name: b}, {kind: Group, name: g}, {kind: ServiceAccount, name: s, namespace: "n"}]
---
apiVersion: v1
kind: Event
metadata: {name: e1}
involvedObject: {kind: Pod, name: web-1, fieldPath: 'spec.containers{a}'}
type: Normal
reason: Pulled
message: " Container image present\n"
source: {component: kubelet, host: n1}
firstTimestamp: '2026-01-01T23:00:00Z'
lastTimestamp: '2026-01-01T23:59:00Z'
count: 4
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: e2}
regarding: {kind: Pod, name: web-2}
type: Warning
reason: FailedScheduling
note: 0/3 nodes are available
reportingController: default-scheduler
reportingInstance: host
eventTime: '2026-01-01T23:50:00.000000Z'
series: {count: 7, lastObservedTime: '2026-01-01T23:59:50.000000Z'}
---
apiVersion: v1
kind: ComponentStatus
metadata: {name: scheduler}
conditions: [{type: Healthy, status: "True", message: ok}]
---
apiVersion: v1
kind: ComponentStatus
metadata: {name: controller-manager}
conditions: [{type: Healthy, status: "False", message: connection refused}]
---
apiVersion: v1
kind: ComponentStatus
metadata: {name: etcd-0}
