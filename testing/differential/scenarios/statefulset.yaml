observe: [statefulset, revision, pod, pvc]
scenarios:
  starts and stops Pods in order:
  - create statefulset db: {spec: {replicas: 2}}
  - ready pod db-0
  - ready pod db-1
  - scale statefulset db: 0
  - reap pod db-1
  deletes the claims of Pods that are scaled away:
  - create withclaims db: {spec: {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}}
  - ready pod *
  - scale statefulset db: 1
  - reap pod db-1
  updates from the highest ordinal:
  - create parallel db
  - ready pod *
  - patch statefulset db: &v2 {spec: {template: {spec: {containers: [{name: c, image: "app:2"}]}}}}
  - reap pod db-1
  - ready pod db-1
  - reap pod db-0
  - ready pod db-0
  stops at the partition:
  - create parallel db: {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}}}
  - ready pod *
  - patch statefulset db: *v2
  - reap pod db-1
  - ready pod db-1
  - reap pod db-0
  updates only deleted Pods under OnDelete:
  - create parallel db: {spec: {updateStrategy: {type: OnDelete}}}
  - ready pod *
  - patch statefulset db: *v2
  - reap pod db-0
  rolls back and renumbers the revision:
  - create statefulset db
  - ready pod *
  - patch statefulset db: *v2
  - patch statefulset db: {spec: {template: {spec: {containers: [{name: c, image: "app:1"}]}}}}
  - reap pod db-0
  truncates its history:
  - create statefulset db: {spec: {replicas: 0, revisionHistoryLimit: 0}}
  - patch statefulset db: *v2
  counts from a start ordinal:
  - create parallel db: {spec: {ordinals: {start: 5}}}
  - ready pod *
  - patch statefulset db: {spec: {ordinals: {start: 6}}}
  replaces a failed Pod:
  - create statefulset db
  - fail pod db-0
  waits for minReadySeconds before the next Pod:
  - create statefulset db: {spec: {replicas: 2, minReadySeconds: 500}}
  - ready pod db-0
  - patch statefulset db: {spec: {minReadySeconds: 0}}
  does not scale down past an unready Pod:
  - create statefulset db: {spec: {replicas: 2}}
  - ready pod db-0
  - ready pod db-1
  - unready pod db-0
  - scale statefulset db: 1
  - ready pod db-0
  repairs the name label:
  - create statefulset db
  - ready pod db-0
  - patch pod db-0: {metadata: {labels: {statefulset.kubernetes.io/pod-name: null}}}
  keeps its claims by default:
  - create withclaims db
  - delete statefulset db
  - reap pod *
  deletes its claims with itself:
  - create withclaims db: {spec: {replicas: 1, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}}
  - delete statefulset db
  - reap pod *
  changes its retention policy:
  - create withclaims db: {spec: {replicas: 1}}
  - ready pod *
  - patch statefulset db: {spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}}
  - patch statefulset db: {spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain}}}
  adopts the Pods and revisions of its predecessor:
  - create statefulset db
  - ready pod *
  - delete statefulset db propagationPolicy=Orphan
  - create statefulset db
  a quota refuses its claim:
  - create quota q: {spec: {hard: {persistentvolumeclaims: "0"}}}
  - create withclaims db: {spec: {replicas: 1}}
  a quota refuses its Pod:
  - create quota q: {spec: {hard: {pods: "0"}}}
  - create statefulset db
  has annotations and no service:
  - create statefulset db: {metadata: {annotations: {kubernetes.io/change-cause: first}}, spec: {serviceName: null}}
