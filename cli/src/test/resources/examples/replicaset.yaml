apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: frontend
  labels: {app: guestbook, tier: frontend}
spec:
  replicas: 3
  selector: {matchLabels: {tier: frontend}}
  template:
    metadata: {labels: {tier: frontend}}
    spec: {containers: [{name: php-redis, image: "example.org/guestbook:v5"}]}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: older}
spec:
  replicas: 2
  selector: {app: older}
  template:
    metadata: {name: older, labels: {app: older}}
    spec: {containers: [{name: web, image: nginx, ports: [{containerPort: 80}]}]}
--- # promised
- {apiVersion: apps/v1, kind: ReplicaSet, status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}}
- {apiVersion: v1, kind: ReplicationController, status: {replicas: 2, readyReplicas: 2}}
