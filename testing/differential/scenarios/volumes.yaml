observe: [pv, pvc]
scenarios:
  binds and releases:
  - create pv $ns
  - create pvc data
  - delete pvc data
  a claim is lost with its volume:
  - create pv $ns
  - create pvc data
  - delete pv $ns
  - merge pv $ns: {metadata: {finalizers: null}}
  a claim waits for its volume:
  - create pvc data
  - create pv $ns
  binds the smallest volume that fits:
  - create pv $ns-small: {spec: {capacity: {storage: 500Mi}}}
  - create pv $ns-large: {spec: {capacity: {storage: 5Gi}}}
  - create pv $ns-medium: {spec: {capacity: {storage: 2Gi}}}
  - create pvc data
  does not bind other modes:
  - create pv $ns-block: {spec: {volumeMode: Block}}
  - create pv $ns-shared: {spec: {accessModes: [ReadOnlyMany]}}
  - create pvc data
  binds only the same attributes class:
  - create pv $ns-plain
  - create pv $ns-gold: {spec: {volumeAttributesClassName: gold, capacity: {storage: 2Gi}}}
  - create pvc data: {spec: {volumeAttributesClassName: gold}}
  a claim names a volume of another attributes class:
  - create pv $ns: {spec: {volumeAttributesClassName: gold}}
  - create pvc data: {spec: {volumeName: $ns}}
  a claim names its volume:
  - create pvc data: &named {spec: {volumeName: $ns}}
  - create pv $ns
  a claim names a volume that is too small:
  - create pv $ns: {spec: {capacity: {storage: 500Mi}}}
  - create pvc data: *named
  a claim names a volume that is taken:
  - create pv $ns
  - create pvc first
  - create pvc data: *named
  a volume is reserved for a claim:
  - create pv $ns: {spec: {claimRef: {namespace: $ns, name: data}}}
  - create pvc other
  - create pvc data
  a released volume is used again:
  - create pv $ns
  - create pvc data
  - delete pvc data
  - merge pv $ns: {spec: {claimRef: null}}
  - create pvc next
  a volume is left to its provisioner to delete:
  - create pv $ns: {metadata: {annotations: {pv.kubernetes.io/provisioned-by: $ns.example.com}}, spec: {persistentVolumeReclaimPolicy: Delete}}
  - create pvc data
  - delete pvc data
  a volume has no plugin that could delete it:
  - create pv $ns: {spec: {persistentVolumeReclaimPolicy: Delete, csi: null, nfs: {server: example.com, path: /a}}}
  - create pvc data
  - delete pvc data
  a bound volume is protected:
  - create pv $ns
  - create pvc data
  - delete pv $ns
  - delete pvc data
  a claim in use is protected:
  - create pvc data
  - create mounter a
  - delete pvc data
  - reap pod a
  an external provisioner is asked:
  - create storageclass $ns
  - create classpvc data
  - create classpv $ns: &provisioned {spec: {claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: $ns, name: data, uid: $uid(pvc/data)}}}
  a class is missing:
  - create classpvc data
  - create storageclass $ns
  a class has no provisioner:
  - create localclass $ns: {volumeBindingMode: Immediate}
  - create classpvc data
  binding waits for the first consumer:
  - create localclass $ns
  - create classpv $ns: {spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-b]}]}]}}}}
  - create classpvc data
  - create mounter a: {spec: {nodeName: null}}
  the scheduler selects a Node for the provisioner:
  - create storageclass $ns: {volumeBindingMode: WaitForFirstConsumer}
  - create classpvc data
  - create mounter a busy=true: {spec: {nodeName: null, nodeSelector: {kubernetes.io/hostname: node-c}}}
  - create classpv $ns: *provisioned
  a claim is expanded by its driver:
  - create storageclass $ns: {allowVolumeExpansion: true}
  - create classpv $ns
  - create classpvc data
  - patch pvc data: {spec: {resources: {requests: {storage: 2Gi}}}}
  a claim gets the default class later:
  - create classpvc data: {spec: {storageClassName: null, selector: {matchLabels: {scenario: $ns}}}}
  - create localclass $ns: {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}
  - delete storageclass $ns
  an ephemeral volume lives as long as its Pod:
  - create pod a: &ephemeral {spec: {volumes: [{name: data, ephemeral: {volumeClaimTemplate: {metadata: {labels: {a: b}}, spec: {storageClassName: $ns, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]}}
  - reap pod a
  an ephemeral volume does not take a foreign claim:
  - create classpvc a-data
  - create pod a: *ephemeral
