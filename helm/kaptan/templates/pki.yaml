# Creates the certificates, and on each upgrade renews those that expire within a month. The CAs are kept after an uninstall in the Secret
# {{ .Release.Name }}-pki, like the store's volumes. So is the identity of the store, for which the first Job waits.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}-pki
  labels: {{ include "kaptan.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ .Release.Name }}-pki
  labels: {{ include "kaptan.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames:
  {{- range list "pki" "state-keys" "gateway-keys" "scheduler-keys" "controller-keys" "admin-keys" "network-keys" "monitoring-keys" "signer-keys" }}
  - {{ $.Release.Name }}-{{ . }}
  {{- end }}
  {{- range $i := until (int .Values.simulatedNodes.count) }}
  - {{ $.Release.Name }}-node-{{ $i }}-keys
  {{- end }}
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ .Release.Name }}-pki
  labels: {{ include "kaptan.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .Release.Name }}-pki
subjects:
- kind: ServiceAccount
  name: {{ .Release.Name }}-pki
  namespace: {{ .Release.Namespace }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-pki-{{ .Release.Revision }}
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  backoffLimit: 10
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        {{- include "kaptan.selector" . | nindent 8 }}
        app.kubernetes.io/component: pki
    spec:
      serviceAccountName: {{ .Release.Name }}-pki
      restartPolicy: OnFailure
      {{- include "kaptan.pod" . | nindent 6 }}
      containers:
      - name: pki
        {{- include "kaptan.container" . | nindent 8 }}
        args:
        - dev.kaptan.cli.Main
        - pki
        - --out=/work/pki
        - --keys=/work/keys
        - --secrets={{ .Release.Name }}
        - --server={{ .Values.server }}
        - --internal-server=https://{{ .Release.Name }}-gateway:6443
        - --host={{ include "kaptan.members" . }}
        - --host={{ .Release.Name }}-gateway,{{ .Release.Name }}-gateway.{{ .Release.Namespace }}.svc,localhost,127.0.0.1
        - --service-address={{ include "kaptan.serviceIp" (dict "root" . "offset" 1) }}
        {{- if .Values.join.address }}
        - --signer
        {{- end }}
        {{- with concat .Values.hosts (list .Values.join.address .Values.ingress.host .Values.tlsRoute.host) | compact | uniq }}
        - --host={{ join "," . }}
        {{- end }}
        {{- range $i := until (int .Values.simulatedNodes.count) }}
        - --node=node-{{ $i }}
        {{- end }}
        volumeMounts:
        - {name: work, mountPath: /work}
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: work, emptyDir: {}}
      - {name: tmp, emptyDir: {}}
