apiVersion: v1
kind: Pod
metadata: {name: myapp, labels: {app.kubernetes.io/name: MyApp}}
spec:
  containers:
    - {name: main, image: "busybox:1.28", command: [sh, -c, echo The app is running! && sleep 3600]}
  initContainers:
    - {name: init-service, image: "busybox:1.28", command: [sh, -c, until nslookup myservice; do sleep 2; done]}
    - {name: init-db, image: "busybox:1.28", command: [sh, -c, until nslookup mydb; do sleep 2; done]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: logging, labels: {app: logging}}
spec:
  replicas: 1
  selector: {matchLabels: {app: logging}}
  template:
    metadata: {labels: {app: logging}}
    spec:
      containers:
        - name: main
          image: alpine:latest
          command: [sh, -c, while true; do echo logging >> /opt/logs.txt; sleep 1; done]
          volumeMounts: [{name: data, mountPath: /opt}]
      initContainers:
        - name: logshipper
          image: alpine:latest
          restartPolicy: Always
          command: [sh, -c, tail -F /opt/logs.txt]
          volumeMounts: [{name: data, mountPath: /opt}]
      volumes: [{name: data, emptyDir: {}}]
--- # promised
- apiVersion: v1
  kind: Pod
  metadata: {name: myapp}
  status:
    phase: Running
    conditions: [{type: Initialized, status: "True"}, {type: Ready, status: "True"}]
    initContainerStatuses:
      - {name: init-service, ready: true, state: {terminated: {reason: Completed, exitCode: 0}}}
      - {name: init-db, ready: true, state: {terminated: {reason: Completed, exitCode: 0}}}
- apiVersion: v1
  kind: Pod
  metadata: {labels: {app: logging}}
  status:
    conditions: [{type: Ready, status: "True"}]
    initContainerStatuses: [{name: logshipper, started: true, ready: true}]
