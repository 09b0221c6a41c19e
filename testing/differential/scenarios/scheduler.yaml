observe: [pod]
countsNodes: true
scenarios:
  preempts a Pod of lower priority:
  - offer node node-a
  - create priorityclass $ns
  - create consumer low
  - create consumer high: &high {spec: {priorityClassName: $ns}}
  - reap pod low
  waits for a Node with the label:
  - create pending a: {spec: {nodeSelector: {$ns: here}}}
  - patch node node-b: {metadata: {labels: {$ns: here}}}
  waits for a resource to be freed:
  - offer node node-b
  - create consumer a
  - create consumer b
  - succeed pod a
  finds no Node that is large enough:
  - create pending a: {spec: {containers: [{name: c, image: "app:1", resources: {requests: {cpu: "500", memory: 500Gi}}}]}}
  does not preempt if the class forbids it:
  - offer node node-c
  - create priorityclass $ns: {preemptionPolicy: Never}
  - create consumer low
  - create consumer high: *high
  preempts the Pod that no budget protects:
  - offer node node-a
  - create priorityclass $ns
  - create consumer guarded
  - ready pod guarded
  - create pdb p: {spec: {minAvailable: 1}}
  - offer node node-b
  - create consumer plain: {metadata: {labels: {app: other}}}
  - create consumer high: *high
  waits for gates:
  - create pending a: {spec: {nodeSelector: {kubernetes.io/hostname: node-a}, schedulingGates: [{name: example.com/one}, {name: example.com/two}]}}
  - merge pod a: {spec: {schedulingGates: [{name: example.com/two}]}}
  - merge pod a: {spec: {schedulingGates: null}}
  reports the generation of a Pod that lost its gate:
  - create consumer a: {spec: {schedulingGates: [{name: example.com/one}]}}
  - merge pod a: {spec: {schedulingGates: null}}
  leaves the Pods of another scheduler alone:
  - create pending a: {spec: {schedulerName: other}}
  follows a required node affinity:
  - create pending a: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [east]}, {key: kubernetes.io/hostname, operator: NotIn, values: [node-a]}]}]}}}}}
  follows a preferred node affinity:
  - create pending a: {spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-c]}]}}]}}}}
  names a Node that does not exist:
  - create pending a: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [missing]}]}]}}}}}
  waits for the Pod that it has an affinity to:
  - create pending a: {metadata: {labels: {app: cache}}, spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: &byHost [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}}
  - create pod web: &onB {spec: {nodeName: node-b}}
  avoids the Pod that it has an anti-affinity to:
  - create pod web: *onB
  - create pending a: &apart {spec: {nodeSelector: {topology.kubernetes.io/zone: east}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: *byHost}}}}
  - create pending b: *apart
  - reap pod web
  honors the anti-affinity of a running Pod:
  - create pod guard: {spec: {nodeName: node-a, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: *byHost}}}}
  - create pending a: {spec: {nodeSelector: {kubernetes.io/hostname: node-a}}}
  keeps the skew between zones:
  - create pod first: *onB
  - create pending a: {spec: {nodeSelector: {kubernetes.io/hostname: node-a}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Ignore, labelSelector: {matchLabels: {app: web}}}]}}
  - create pod second
  cannot spread over a label that no Node has:
  - create pending a: {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}}
  waits for a claim:
  - create mounter a: &freeOnA {spec: {nodeName: null, nodeSelector: {kubernetes.io/hostname: node-a}}}
  has a claim that is not bound:
  - create pvc data
  - create mounter a: *freeOnA
  cannot reach its volume:
  - create pv $ns: {spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-b]}]}]}}}}
  - create pvc data
  - create mounter a: *freeOnA
  finds no local volume:
  - create localclass $ns
  - create classpvc data
  - create mounter a: *freeOnA
  does not share a ReadWriteOncePod claim:
  - create pv $ns: &once {spec: {accessModes: [ReadWriteOncePod]}}
  - create pvc data: *once
  - create mounter a: *freeOnA
  - create mounter b: *freeOnA
  waits for a CSI driver that must be installed:
  - create csidriver $ns.example.com: {spec: {preventPodSchedulingIfMissing: true}}
  - create pv $ns
  - create pvc data
  - create mounter a: *freeOnA
  nominates the Node while a volume is provisioned:
  - create storageclass $ns: {volumeBindingMode: WaitForFirstConsumer}
  - create classpvc data
  - create mounter a busy=true: *freeOnA
  - create classpv $ns: {spec: {claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: $ns, name: data, uid: $uid(pvc/data)}}}
