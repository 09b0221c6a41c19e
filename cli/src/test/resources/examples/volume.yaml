apiVersion: v1
kind: PersistentVolume
metadata: {name: task-pv-volume, labels: {type: local}}
spec:
  storageClassName: manual
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /mnt/data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: task-pv-claim}
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 3Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: task-pv-pod}
spec:
  volumes: [{name: storage, persistentVolumeClaim: {claimName: task-pv-claim}}]
  containers:
    - name: web
      image: nginx
      ports: [{containerPort: 80, name: http-server}]
      volumeMounts: [{mountPath: /usr/share/nginx/html, name: storage}]
---
apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  volumes:
    - name: scratch
      ephemeral:
        volumeClaimTemplate:
          metadata: {labels: {type: scratch}}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - {name: cache, emptyDir: {medium: Memory, sizeLimit: 500Mi}}
  containers:
    - name: app
      image: busybox:1.28
      command: [sleep, "1000000"]
      volumeMounts: [{mountPath: /scratch, name: scratch}, {mountPath: /cache, name: cache}]
--- # promised
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: task-pv-claim}
  spec: {volumeName: task-pv-volume}
  status: {phase: Bound, capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce]}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: task-pv-volume}, status: {phase: Bound}}
- {apiVersion: v1, kind: Pod, metadata: {name: task-pv-pod}, status: {phase: Running}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: scratch-scratch, labels: {type: scratch}}, status: {phase: Bound}}
