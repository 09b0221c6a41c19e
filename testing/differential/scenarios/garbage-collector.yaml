observe: [configmap, clusterrole]
scenarios:
  keeps a cluster-scoped dependent of a namespaced owner:
  - create configmap a
  - create clusterrole $ns: &ofA {metadata: {ownerReferences: [$owner(configmap/a)]}}
  - delete configmap a
  waits for a blocking dependent in the foreground:
  - create configmap a
  - create configmap b: &held {metadata: {finalizers: [example.com/hold], ownerReferences: [$controller(configmap/a)]}}
  - delete configmap a propagationPolicy=Foreground
  - merge configmap b: &release {metadata: {finalizers: null}}
  deletes a chain in the background:
  - create configmap a
  - create configmap b: *ofA
  - create configmap c: {metadata: {ownerReferences: [$owner(configmap/b)]}}
  - delete configmap a
  does not wait for a dependent that does not block:
  - create configmap a
  - create configmap b: {metadata: {finalizers: [example.com/hold], ownerReferences: [$owner(configmap/a)]}}
  - delete configmap a propagationPolicy=Foreground
  stops waiting when the reference is removed:
  - create configmap a
  - create configmap b: *held
  - delete configmap a propagationPolicy=Foreground
  - merge configmap b: {metadata: {ownerReferences: null}}
  orphans dependents:
  - create configmap a
  - create configmap b: *ofA
  - delete configmap a propagationPolicy=Orphan
  orphans by the finalizer of the owner:
  - create configmap a: {metadata: {finalizers: [orphan]}}
  - create configmap b: *ofA
  - delete configmap a
  keeps a dependent until its last owner is gone:
  - create configmap a,b
  - create configmap c: {metadata: {ownerReferences: [$owner(configmap/a), $owner(configmap/b)]}}
  - delete configmap a
  - delete configmap b
  deletes a dependent whose owner never existed:
  - create configmap b: {metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: a, uid: 11111111-1111-1111-1111-111111111111}]}}
  deletes a dependent that names the wrong owner:
  - create configmap a
  - create configmap b: {metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: other, uid: $uid(configmap/a)}]}}
  - create configmap c: {metadata: {ownerReferences: [{apiVersion: v1, kind: Secret, name: a, uid: $uid(configmap/a)}]}}
  deletes a dependent whose owner is in another namespace:
  - create configmap b: {metadata: {ownerReferences: [$owner(apiservice/kubernetes)]}}
  keeps a dependent of an unknown kind:
  - create configmap b: {metadata: {ownerReferences: [{apiVersion: example.com/v1, kind: Unknown, name: a, uid: 22222222-2222-2222-2222-222222222222}]}}
  deletes dependents of a cluster-scoped owner:
  - create clusterrole $ns-a
  - create clusterrole $ns-b: &ofRole {metadata: {ownerReferences: [$owner(clusterrole/$ns-a)]}}
  - create configmap b: *ofRole
  - delete clusterrole $ns-a
  deletes a cycle in the foreground:
  - create configmap a
  - create configmap b: {metadata: {ownerReferences: [$controller(configmap/a)]}}
  - merge configmap a: {metadata: {ownerReferences: [$controller(configmap/b)]}}
  - delete configmap a propagationPolicy=Foreground
  deletes dependents of a custom resource:
  - create crd widgets.$ns.example.com
  - create widget w
  - create configmap b: {metadata: {ownerReferences: [$owner(widget/w)]}}
  - delete widget w wait=40s
