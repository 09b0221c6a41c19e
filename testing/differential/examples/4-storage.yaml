PersistentVolumeClaim/pending:
  object:
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: a}
  status: {phase: Pending}
  related:
  - /spec/dataSource: [{kind: PersistentVolumeClaim, name: a}, {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: a}, {apiGroup: example.com, kind: A, name: a}]
    /spec/dataSourceRef: [{kind: PersistentVolumeClaim, name: a}, {apiGroup: example.com, kind: A, name: a}]
  - /spec/accessModes: [[ReadWriteOncePod, ReadOnlyMany]]
  - /metadata/annotations: [{volume.beta.kubernetes.io/storage-class: a}, {volume.beta.kubernetes.io/storage-class: b}]
    /spec/storageClassName: [null]

PersistentVolumeClaim/bound:
  only: [/spec]
  needs:
    /apis/storage.k8s.io/v1/storageclasses: {metadata: {name: expandable}, provisioner: a, allowVolumeExpansion: true}
  object:
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, storageClassName: expandable, volumeName: a, volumeAttributesClassName: a}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, currentVolumeAttributesClassName: a}
  related:
  - /spec/resources/requests/storage: [1Gi, 2Gi, 6Gi]

PersistentVolume/sources:
  createOnly: true
  only: [/spec]
  object:
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}

PersistentVolume/local:
  object:
    spec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
      local: {path: /a}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}
  status: {phase: Available}
  related:
  - /spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/key: [beta.kubernetes.io/os]
  - /metadata/annotations: [{volume.beta.kubernetes.io/storage-class: a}, {volume.beta.kubernetes.io/mount-options: a}]

PersistentVolume/csi:
  only: [/spec/csi, /spec/nodeAffinity, /spec/volumeAttributesClassName]
  object:
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: a, volumeHandle: a}, volumeAttributesClassName: a}

PersistentVolume/host-path:
  only: [/spec/hostPath]
  object:
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /}}
  related:
  - /spec/persistentVolumeReclaimPolicy: [Recycle]

StorageClass/plain:
  apiVersion: storage.k8s.io/v1
  object:
    provisioner: example.com/a
    allowedTopologies: [{matchLabelExpressions: [{key: a, values: [a]}]}]
  related:
  - /allowedTopologies/0/matchLabelExpressions/0/key: [beta.kubernetes.io/os]

VolumeAttributesClass/plain:
  apiVersion: storage.k8s.io/v1
  object: {driverName: a, parameters: {a: a}}

VolumeAttachment/plain:
  apiVersion: storage.k8s.io/v1
  object: {spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}}
  status: {attached: true}

CSIDriver/plain:
  apiVersion: storage.k8s.io/v1
  object: {spec: {tokenRequests: [{audience: a}]}}

CSINode/plain:
  apiVersion: storage.k8s.io/v1
  object: {spec: {drivers: [{name: a, nodeID: a, topologyKeys: [example.com/a]}]}}

CSIStorageCapacity/plain:
  apiVersion: storage.k8s.io/v1
  object: {storageClassName: a, capacity: 1Gi}

DeviceClass/plain:
  apiVersion: resource.k8s.io/v1
  object:
    spec:
      selectors: [&cel {cel: {expression: "device.driver == 'a'"}}]
      config: [{opaque: {driver: a, parameters: {a: 1}}}]

ResourceClaim/plain:
  apiVersion: resource.k8s.io/v1
  object:
    spec: &devices
      devices:
        requests:
        - {name: a, exactly: {deviceClassName: a, selectors: [*cel]}}
        - {name: c, firstAvailable: [{name: a, deviceClassName: a}]}
        constraints: [{requests: [a, c/a], matchAttribute: example.com/a}]
        config: [{requests: [a], opaque: {driver: a, parameters: {a: 1}}}]
  status:
    allocation: {devices: {results: [{request: a, driver: a, pool: a, device: a}]}}
    reservedFor: [{resource: pods, name: a, uid: a}]
    devices: [{driver: a, pool: a, device: a, networkData: {ips: [10.0.0.1/24]}}]

ResourceClaim/unallocated:
  apiVersion: resource.k8s.io/v1
  only: [/status]
  object: {spec: *devices}
  status: {}
  related:
  - /status/allocation:
    - {devices: {results: [{request: b, driver: "A!", pool: "", device: a.b}]}}
    - {devices: {results: [{request: c/a, driver: a, pool: a/b, device: a}], config: [{source: b, requests: [b]}]}}
    - {nodeSelector: {nodeSelectorTerms: []}}

ResourceClaimTemplate/plain:
  apiVersion: resource.k8s.io/v1
  object: {spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}}

ResourceSlice/plain:
  apiVersion: resource.k8s.io/v1
  object:
    spec:
      driver: a
      nodeName: a
      pool: {name: a, generation: 1, resourceSliceCount: 1}
      devices: [{name: a, attributes: {a: {int: 1}, c: {version: 1.0.0}}, capacity: {d: {value: 1}}}]
  related:
  - /spec/nodeName: [null]
    /spec/allNodes: [true]
    /spec/nodeSelector: [{nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}, {nodeSelectorTerms: [{}, {}]}]
