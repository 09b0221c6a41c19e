group: ""
version: v1
kind: PersistentVolume
plural: persistentvolumes
singular: persistentvolume
shortNames: [pv]
scope: Cluster
storage: persistentvolumes
showsDeleted: true
strategy: PersistentVolumeStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Capacity, path: .spec.capacity.storage, otherwise: "", description: Size of the volume}
- {name: Access Modes, computed: volumeAccessModes, description: How the volume can be mounted}
- {name: Reclaim Policy, path: .spec.persistentVolumeReclaimPolicy, otherwise: "", description: What happens to the volume when its claim is gone}
- {name: Status, computed: volumePhase, description: Whether a claim has the volume}
- {name: Claim, computed: volumeClaim, description: The claim that has the volume}
- {name: StorageClass, computed: storageClassName, description: Class of the volume}
- {name: VolumeAttributesClass, path: .spec.volumeAttributesClassName, otherwise: <unset>, description: Attributes class of the volume}
- {name: Reason, path: .status.reason, otherwise: "", description: Why the volume is in its state}
- {name: Age, computed: age, description: Time since creation}
- {name: VolumeMode, priority: 1, path: .spec.volumeMode, otherwise: <unset>, description: Whether it is a filesystem or a block device}
types:
  PersistentVolumeSpec:
    lists:
      accessModes: atomic
      mountOptions: atomic
    maps: {claimRef: granular}
    defaults: {persistentVolumeReclaimPolicy: Retain, volumeMode: Filesystem}
    enums: {persistentVolumeReclaimPolicy: [Delete, Recycle, Retain], volumeMode: [Block, Filesystem]}
  CephFSPersistentVolumeSource:
    lists:
      monitors: atomic
  ISCSIPersistentVolumeSource:
    lists:
      portals: atomic
    publishedDefaults: {iscsiInterface: default}
  RBDPersistentVolumeSource:
    lists:
      monitors: atomic
    publishedDefaults: {pool: rbd, user: admin, keyring: /etc/ceph/keyring}
  ScaleIOPersistentVolumeSource:
    publishedDefaults: {storageMode: ThinProvisioned, fsType: xfs}
  SecretReference: {atomic: true}
