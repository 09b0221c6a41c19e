observe: [deployment, replicaset, pod]
scenarios:
  a rolling update replaces the Pod:
  - create deployment web
  - ready pod *
  - patch deployment web: &v2 {spec: {template: {spec: {containers: [{name: c, image: "app:2"}]}}}}
  - ready pod web-h2-*
  - reap pod *
  a Recreate rollout misses its deadline:
  - create recreating web: {spec: {progressDeadlineSeconds: 15}}
  - ready pod *
  - patch deployment web: *v2
  - reap pod * wait=17s
  scales up and down:
  - create deployment web
  - ready pod *
  - scale deployment web: 3
  - ready pod * phase=Pending
  - scale deployment web: 0
  has no replicas:
  - create deployment web: {spec: {replicas: 0}}
  - patch deployment web: *v2
  has a name of the maximum length:
  - create deployment aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  - ready pod *
  rolls back to the first template:
  - create deployment web
  - ready pod *
  - patch deployment web: *v2
  - patch deployment web: &v1 {spec: {template: {spec: {containers: [{name: c, image: "app:1"}]}}}}
  - reap pod *
  rolls back after a finished rollout:
  - create deployment web
  - patch deployment web: *v2
  - ready pod web-h2-*
  - reap pod *
  - patch deployment web: *v1
  - ready pod web-h1-*
  a third template overtakes a rollout:
  - create deployment web
  - ready pod *
  - patch deployment web: *v2
  - patch deployment web: &v3 {spec: {template: {spec: {containers: [{name: c, image: "app:3"}]}}}}
  - ready pod web-h3-*
  a rollout without surge deletes first:
  - create deployment web: {spec: {replicas: 2, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
  - ready pod *
  - patch deployment web: *v2
  - ready pod web-h2-*
  - ready pod web-h2-* phase=Pending
  scales in proportion during a rollout:
  - create deployment web: {spec: {replicas: 4, strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}}}
  - ready pod *
  - patch deployment web: *v2
  - scale deployment web: 7
  Recreate waits for the old Pods:
  - create recreating web: {spec: {replicas: 2}}
  - ready pod *
  - patch deployment web: *v2
  - reap pod * count=1
  - reap pod *
  - ready pod *
  is paused and resumed:
  - create deployment web
  - ready pod *
  - patch deployment web: {spec: {paused: true}}
  - patch deployment web: *v2
  - scale deployment web: 2
  - patch deployment web: {spec: {paused: false}}
  is created paused:
  - create deployment web: {spec: {paused: true}}
  - patch deployment web: {spec: {paused: false}}
  misses its deadline and recovers:
  - create deployment web wait=4s: {spec: {progressDeadlineSeconds: 2}}
  - ready pod *
  has no deadline:
  - create deployment web: {spec: {progressDeadlineSeconds: 2147483647}}
  - ready pod *
  keeps no history:
  - create deployment web: {spec: {revisionHistoryLimit: 0}}
  - ready pod *
  - patch deployment web: *v2
  - ready pod web-h2-*
  waits for minReadySeconds:
  - create deployment web: {spec: {minReadySeconds: 500}}
  - ready pod *
  - patch deployment web wait=2s: {spec: {minReadySeconds: 1}}
  copies annotations to its ReplicaSet:
  - create deployment web: {metadata: {annotations: {kubernetes.io/change-cause: first}}}
  - patch deployment web: {metadata: {annotations: {kubernetes.io/change-cause: second}}}
  a quota refuses its ReplicaSet:
  - create quota q: {spec: {hard: {count/replicasets.apps: "0"}}}
  - create deployment web
  a quota refuses its Pods:
  - create quota q: {spec: {hard: {pods: "0"}}}
  - create deployment web
  loses availability:
  - create deployment web
  - ready pod *
  - unready pod *
  replaces a deleted ReplicaSet:
  - create deployment web
  - delete replicaset *
  undoes a change of its ReplicaSet:
  - create deployment web: {spec: {replicas: 0}}
  - patch replicaset *: {spec: {minReadySeconds: 7}}
  adopts the ReplicaSet of its predecessor:
  - create deployment web
  - ready pod *
  - delete deployment web propagationPolicy=Orphan
  - create deployment web
  is deleted in the foreground:
  - create deployment web
  - delete deployment web propagationPolicy=Foreground
  - reap pod *
