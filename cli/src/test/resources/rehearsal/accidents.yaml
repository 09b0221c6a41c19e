# The template of both charts in RehearseIT. They differ only in their version.
{{- $new := eq .Chart.Version "2.0.0" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: db, namespace: default}}
  rules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: ["*"]}]
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData:
  password: hunter-{{ .Chart.Version }}
  session: hunter-{{ randAlpha 8 }}
  {{- if not $new }}
  proxy: hunter-proxy
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: { {{ if $new }}key{{ else }}token{{ end }}: a }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: "data-{{ .Chart.Version }}"}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db, version: "{{ .Chart.Version }}"}}
    spec:
      priorityClassName: high
      runtimeClassName: sandbox
      nodeSelector: {pool: data}
      readinessGates: [{conditionType: example.com/registered}]
      containers:
      - name: main
        image: db
        resources: {limits: {example.com/gpu: 1}}
        env: [{name: KEY, valueFrom: {secretKeyRef: {name: external, key: key}}}]
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: probed}
spec:
  selector: {matchLabels: {app: probed}}
  template:
    metadata: {labels: {app: probed}}
    spec:
      containers:
      - name: main
        image: app
        env: [{name: COPY, value: "hunter-{{ .Chart.Version }}"}]
        ports: [{name: {{ if $new }}web{{ else }}http{{ end }}, containerPort: 80}]
        startupProbe: {httpGet: {port: http}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tuned}
spec:
  selector: {matchLabels: {app: tuned}}
  template:
    metadata: {labels: {app: tuned}}
    spec:
      {{- if $new }}
      securityContext: {sysctls: [{name: net.core.somaxconn, value: "1024"}]}
      {{- end }}
      containers: [{name: main, image: app}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: app
            env: [{name: TOKEN, valueFrom: {configMapKeyRef: {name: settings, key: token}}}]
