observe: [node, pod]
scenarios:
  out of service loses its Pods by force:
  - create node $ns
  - create pod a: &here {spec: {nodeName: $ns}}
  - down node $ns
  - merge node $ns wait=25s: {spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}
  is tainted while it is not ready, and marks all Pods that a taint evicts:
  - create node $ns
  - create pod a: *here
  - ready pod a
  - down node $ns
  - up node $ns
  - create pod terminating: *here
  - delete pod terminating
  - merge node $ns: &tainted {spec: {taints: [{key: special, effect: NoExecute}]}}
  is tainted by its conditions:
  - create node $ns
  - condition node $ns: {conditions: [{type: MemoryPressure, status: "True"}, {type: DiskPressure, status: "True"}]}
  - condition node $ns: {conditions: [{type: MemoryPressure, status: "False"}, {type: DiskPressure, status: "False"}, {type: PIDPressure, status: "True"}]}
  is cordoned:
  - create node $ns
  - patch node $ns: {spec: {unschedulable: true}}
  - patch node $ns: {spec: {unschedulable: false}}
  evicts Pods that do not tolerate a taint:
  - create node $ns
  - create pod a: *here
  - create pod b: {spec: {nodeName: $ns, tolerations: [{key: special, operator: Exists}]}}
  - merge node $ns: *tainted
  evicts a Pod when its toleration ends:
  - create node $ns: *tainted
  - create pod a wait=3s: {spec: {nodeName: $ns, tolerations: [{key: special, operator: Exists, effect: NoExecute, tolerationSeconds: 2}]}}
  keeps a Pod when the taint goes in time:
  - create node $ns: *tainted
  - create pod a: {spec: {nodeName: $ns, tolerations: [{key: special, operator: Exists, effect: NoExecute, tolerationSeconds: 500}]}}
  - merge node $ns: {spec: {taints: null}}
  is deleted with its Pods:
  - create node $ns
  - create pod a: {metadata: {finalizers: [example.com/hold]}, spec: {nodeName: $ns}}
  - delete node $ns wait=85s
  takes a Pod once it is uncordoned:
  - create node $ns: {spec: {unschedulable: true}}
  - create pending a: &selected {spec: {nodeSelector: {scenario: $ns}}}
  - patch node $ns: {spec: {unschedulable: false}}
  takes only Pods that tolerate its taint:
  - create node $ns: {spec: {taints: [{key: special, value: a, effect: NoSchedule}]}}
  - create pending a: *selected
  - patch pod a: {spec: {tolerations: [{key: special, operator: Exists}, {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}}
