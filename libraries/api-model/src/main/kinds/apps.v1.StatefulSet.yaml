group: apps
version: v1
kind: StatefulSet
plural: statefulsets
singular: statefulset
shortNames: [sts]
categories: [all]
scope: Namespaced
storage: statefulsets
strategy: StatefulSetStrategy
subresources:
  scale: {replicas: spec.replicas, current: status.replicas, selector: spec.selector}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Ready, computed: deploymentReady, description: Pods that are ready of those wanted}
- {name: Age, computed: age, description: Time since creation}
- {name: Containers, priority: 1, computed: containerNames, description: Names of the containers}
- {name: Images, priority: 1, computed: containerImages, description: Images of the containers}
types:
  StatefulSetSpec:
    lists:
      volumeClaimTemplates: atomic
    defaults:
      podManagementPolicy: OrderedReady
      replicas: 1
      revisionHistoryLimit: 10
      updateStrategy: {}
      persistentVolumeClaimRetentionPolicy: {}
    enums: {podManagementPolicy: [OrderedReady, Parallel]}
  StatefulSetStatus:
    lists:
      conditions: {map: [type], merge: type}
  StatefulSetPersistentVolumeClaimRetentionPolicy:
    defaults: {whenDeleted: Retain, whenScaled: Retain}
    enums: {whenDeleted: [Delete, Retain], whenScaled: [Delete, Retain]}
  StatefulSetUpdateStrategy:
    enums: {type: [OnDelete, RollingUpdate]}
