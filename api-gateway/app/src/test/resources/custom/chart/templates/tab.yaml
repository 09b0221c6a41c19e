apiVersion: stable.example.com/v1
kind: CronTab
metadata: {name: "{{ .Release.Name }}"}
spec: {cronSpec: "{{ .Values.spec }}", replicas: 3}
