apiVersion: v1
kind: Pod
metadata: {name: guaranteed}
spec:
  containers:
    - {name: qos, image: nginx, resources: {limits: {memory: 200Mi, cpu: 700m}, requests: {memory: 200Mi, cpu: 700m}}}
---
apiVersion: v1
kind: Pod
metadata: {name: best-effort}
spec: {containers: [{name: qos, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: of-the-whole-pod}
spec:
  resources: {limits: {cpu: "1", memory: 200Mi}, requests: {cpu: "1", memory: 100Mi}}
  containers:
    - {name: one, image: nginx, resources: {limits: {cpu: "0.5", memory: 100Mi}, requests: {cpu: "0.5", memory: 50Mi}}}
    - {name: two, image: fedora, command: [sleep, inf]}
---
apiVersion: v1
kind: Pod
metadata: {name: too-large}
spec:
  containers: [{name: app, image: nginx, resources: {requests: {cpu: "100"}, limits: {cpu: "100"}}}]
---
apiVersion: v1
kind: Pod
metadata: {name: secured}
spec:
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    fsGroup: 2000
    fsGroupChangePolicy: OnRootMismatch
    supplementalGroups: [4000]
    seccompProfile: {type: RuntimeDefault}
  volumes: [{name: data, emptyDir: {}}]
  containers:
    - name: demo
      image: busybox:1.28
      command: [sh, -c, sleep 1h]
      volumeMounts: [{name: data, mountPath: /data/demo}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [NET_ADMIN, SYS_TIME]}}
--- # promised
- {apiVersion: v1, kind: Pod, metadata: {name: guaranteed}, status: {phase: Running, qosClass: Guaranteed}}
- {apiVersion: v1, kind: Pod, metadata: {name: best-effort}, status: {phase: Running, qosClass: BestEffort}}
- {apiVersion: v1, kind: Pod, metadata: {name: of-the-whole-pod}, status: {phase: Running, qosClass: Burstable}}
- {apiVersion: v1, kind: Pod, metadata: {name: secured}, status: {phase: Running}}
- apiVersion: v1
  kind: Pod
  metadata: {name: too-large}
  status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
