apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {ports: [{port: 80, name: web}], clusterIP: None, selector: {app: web}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  serviceName: web
  replicas: 2
  minReadySeconds: 1
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
        - name: web
          image: example.org/nginx-slim:0.24
          ports: [{containerPort: 80, name: web}]
          volumeMounts: [{name: www, mountPath: /usr/share/nginx/html}]
  volumeClaimTemplates:
    - metadata: {name: www}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
--- # promised
- {apiVersion: apps/v1, kind: StatefulSet, status: {readyReplicas: 2, availableReplicas: 2}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: www-web-0}, status: {phase: Bound, capacity: {storage: 1Gi}}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: www-web-1}, status: {phase: Bound}}
- apiVersion: v1
  kind: Pod
  metadata:
    labels: {statefulset.kubernetes.io/pod-name: web-1, apps.kubernetes.io/pod-index: "1"}
  spec: {hostname: web-1, subdomain: web}
- {apiVersion: v1, kind: Endpoints, metadata: {name: web}, subsets: [{addresses: [{hostname: web-0}, {hostname: web-1}]}]}
