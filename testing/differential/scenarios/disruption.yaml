observe: [pdb, pod]
scenarios:
  allows one of two evictions:
  - create pod a,b
  - ready pod *
  - create pdb p: &one {spec: {minAvailable: 1}}
  - evict pod a
  - evict pod b code=429
  fails over a controller without a scale:
  - create configmap owner
  - create pod a: {metadata: {ownerReferences: [$controller(configmap/owner)]}}
  - create pdb p: &oneAway {spec: {maxUnavailable: 1}}
  has no Pods:
  - create pdb p: *one
  takes a percentage of a ReplicaSet:
  - create replicaset web: {spec: {replicas: 3}}
  - create pdb p: {spec: {minAvailable: 50%}}
  - ready pod *
  - patch pdb p: {spec: {minAvailable: 100%}}
  takes the scale of a Deployment during a rollout:
  - create deployment web
  - ready pod *
  - create pdb p: *oneAway
  - patch deployment web: {spec: {template: {spec: {containers: [{name: c, image: "app:2"}]}}}}
  takes the scale of a StatefulSet:
  - create statefulset db: {spec: {replicas: 3}}
  - create pdb p: *oneAway
  - ready pod db-0
  warns about Pods without a controller:
  - create pod a
  - create pdb p: *oneAway
  follows readiness:
  - create pod a
  - create pdb p: {spec: {minAvailable: 0}}
  - ready pod a
  - unready pod a
  protects an unready Pod unless told otherwise:
  - create pod a
  - unready pod a
  - create pdb p: *one
  - evict pod a code=429
  - patch pdb p: {spec: {unhealthyPodEvictionPolicy: AlwaysAllow}}
  - evict pod a
  does not protect a pending Pod:
  - create pod a
  - create pdb p: *one
  - evict pod a
  an empty selector selects all Pods and a missing one none:
  - create pod a
  - create pdb all: {spec: {minAvailable: 1, selector: {matchLabels: null}}}
  - create pdb none: {spec: {minAvailable: 1, selector: null}}
  two budgets forbid an eviction:
  - create pod a
  - ready pod a
  - create pdb p,q: {spec: {minAvailable: 0}}
  - evict pod a code=500
