apiVersion: batch/v1
kind: Job
metadata: {name: pi}
spec:
  backoffLimit: 4
  template:
    spec:
      containers: [{name: pi, image: "perl:5.34.0", command: [perl, -Mbignum=bpi, -wle, print bpi(2000)]}]
      restartPolicy: Never
---
apiVersion: batch/v1
kind: Job
metadata: {name: with-sidecar}
spec:
  template:
    spec:
      containers:
        - name: main
          image: alpine:latest
          command: [sh, -c, "echo logging > /opt/logs.txt"]
          volumeMounts: [{name: data, mountPath: /opt}]
      initContainers:
        - name: logshipper
          image: alpine:latest
          restartPolicy: Always
          command: [sh, -c, tail -F /opt/logs.txt]
          volumeMounts: [{name: data, mountPath: /opt}]
      restartPolicy: Never
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: short-lived}
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec: {containers: [{name: pi, image: perl}], restartPolicy: Never}
--- # promised
- {apiVersion: batch/v1, kind: Job, metadata: {name: pi}, status: {succeeded: 1, conditions: [{type: Complete, status: "True"}]}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: with-sidecar}, status: {conditions: [{type: Complete, status: "True"}]}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: short-lived}, absent: true}
