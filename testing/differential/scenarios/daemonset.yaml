observe: [daemonset, revision, pod]
scenarios:
  updates its Pod:
  - create daemonset agent: &oneNode {spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-a}}}}}
  - ready pod *
  - patch daemonset agent: &v2 {spec: {template: {spec: {containers: [{name: c, image: "app:2"}]}}}}
  - reap pod *
  - ready pod *
  follows the labels of Nodes:
  - create owndaemonset agent
  - create node $ns-a
  - ready pod *
  - patch node $ns-a: {metadata: {labels: {scenario: other}}}
  - reap pod *
  runs on every selected Node:
  - create daemonset agent
  - ready pod * count=1
  - ready pod * phase=Pending
  updates all Nodes at once:
  - create daemonset agent: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}}}
  - ready pod *
  - patch daemonset agent: *v2
  - reap pod *
  replaces unready Pods first:
  - create daemonset agent
  - ready pod * count=1
  - patch daemonset agent: *v2
  surges:
  - create daemonset agent: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 2}}}}
  # The status counts the oldest Pod of a Node, and creation times are in seconds.
  - ready pod * wait=2s
  - patch daemonset agent: *v2
  - ready pod * phase=Pending
  - reap pod *
  updates only deleted Pods under OnDelete:
  - create daemonset agent: {spec: {updateStrategy: {type: OnDelete}}}
  - patch daemonset agent: *v2
  - delete pod * count=1
  - reap pod *
  rolls back and renumbers the revision:
  - create daemonset agent: {spec: {updateStrategy: {type: OnDelete}}}
  - patch daemonset agent: *v2
  - patch daemonset agent: {spec: {template: {spec: {containers: [{name: c, image: "app:1"}]}}}}
  truncates its history:
  - create owndaemonset agent: {spec: {revisionHistoryLimit: 0}}
  - patch daemonset agent: *v2
  keeps its template generation when the rest changes:
  - create daemonset agent: *oneNode
  - ready pod *
  - patch daemonset agent: {spec: {minReadySeconds: 500}}
  replaces a failed Pod:
  - create daemonset agent: *oneNode
  - fail pod *
  replaces a Pod that succeeded:
  - create daemonset agent: *oneNode
  - succeed pod *
  narrows its node affinity to each Node:
  - create daemonset agent: {spec: {template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-a]}]}]}}}}}}}
  tolerates more on the host network:
  - create daemonset agent: {spec: {template: {spec: {hostNetwork: true, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]}}}}
  runs on a cordoned Node but not on a tainted one:
  - create node $ns-a: {spec: {unschedulable: true}}
  - create node $ns-b: {spec: {taints: [{key: special, effect: NoSchedule}]}}
  - create owndaemonset agent
  adopts the Pods and revisions of its predecessor:
  - create daemonset agent: *oneNode
  - delete daemonset agent propagationPolicy=Orphan
  - create daemonset agent: *oneNode
  a quota refuses its Pods:
  - create quota q: {spec: {hard: {pods: "0"}}}
  - create daemonset agent: *oneNode
