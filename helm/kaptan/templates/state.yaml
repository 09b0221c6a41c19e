{{- if not .Values.externalEtcd.endpoints }}
{{- $database := .Values.state.postgresql }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-state
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # Members must resolve each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "kaptan.selector" . | nindent 4 }}
    app.kubernetes.io/component: state
  ports:
  - {name: client, port: 2379}
  - {name: peer, port: 2380}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-state
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-state
  replicas: {{ .Values.state.replicas }}
  podManagementPolicy: Parallel
  # A member that has just started may still be catching up.
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "kaptan.selector" . | nindent 6 }}
      app.kubernetes.io/component: state
  template:
    metadata:
      labels:
        {{- include "kaptan.selector" . | nindent 8 }}
        app.kubernetes.io/component: state
    spec:
      automountServiceAccountToken: false
      {{- include "kaptan.pod" . | nindent 6 }}
      {{- include "kaptan.spread" (dict "root" . "component" "state") | nindent 6 }}
      containers:
      - name: state
        {{- include "kaptan.container" . | nindent 8 }}
        args:
        - dev.kaptan.state.StateApplication
        - --kaptan.state.name=$(POD_NAME)
        - --kaptan.state.data-dir=/var/lib/kaptan
        - --kaptan.state.listen=0.0.0.0:2379
        - --kaptan.state.advertise-client-urls=https://$(POD_NAME).{{ .Release.Name }}-state.{{ .Release.Namespace }}.svc:2379
        {{- include "kaptan.management" . | nindent 8 }}
        - --server.port=2381
        - --kaptan.state.tls.certificate=/keys/etcd-server.crt
        - --kaptan.state.tls.key=/keys/etcd-server.key
        - --kaptan.state.tls.client-ca=/keys/etcd-ca.crt
        {{- if $database.url }}
        - --kaptan.state.engine=postgresql
        - {{ printf "--kaptan.state.postgresql.url=%s" $database.url | quote }}
        - {{ printf "--kaptan.state.postgresql.username=%s" $database.username | quote }}
        {{- else if gt (int .Values.state.replicas) 1 }}
        - --kaptan.state.peer-listen=0.0.0.0:2380
        - --kaptan.state.peer-tls.certificate=/keys/etcd-peer.crt
        - --kaptan.state.peer-tls.key=/keys/etcd-peer.key
        - --kaptan.state.peer-tls.ca=/keys/etcd-ca.crt
        {{- $members := list }}
        {{- range $host := splitList "," (include "kaptan.members" .) }}
        {{- $members = append $members (printf "%s=https://%s:2380" (first (splitList "." $host)) $host) }}
        {{- end }}
        - --kaptan.state.initial-cluster={{ join "," $members }}
        {{- end }}
        {{- include "kaptan.extra" .Values.state.extraArgs | nindent 8 }}
        env:
        - {name: KAPTAN_LOGGING_FORMAT, value: {{ .Values.loggingFormat }}}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        {{- if $database.url }}
        - {name: KAPTAN_STATE_POSTGRESQL_PASSWORD, valueFrom: {secretKeyRef: {name: {{ quote $database.secretName }}, key: password}}}
        {{- end }}
        {{- include "kaptan.extra" .Values.state.extraEnv | nindent 8 }}
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        - {name: health, containerPort: 2381}
        startupProbe: {tcpSocket: {port: client}, periodSeconds: 2, failureThreshold: 300}
        # A rolling update continues only after a leader has contacted this member.
        readinessProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 5, timeoutSeconds: 5}
        livenessProbe: {tcpSocket: {port: client}, periodSeconds: 20, failureThreshold: 6}
        resources: {{ toYaml .Values.state.resources | nindent 10 }}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kaptan}
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: tmp, mountPath: /tmp}
        {{- include "kaptan.extra" .Values.state.extraVolumeMounts | nindent 8 }}
      volumes:
      - {name: keys, secret: {secretName: {{ .Release.Name }}-state-keys, defaultMode: 0440}}
      - {name: tmp, emptyDir: {}}
      {{- include "kaptan.extra" .Values.state.extraVolumes | nindent 6 }}
  {{- if $database.url }}
      - {name: data, emptyDir: {}}
  {{- else }}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .Values.state.storageClass }}
      storageClassName: {{ . }}
      {{- end }}
      resources:
        requests:
          storage: {{ .Values.state.storage }}
  {{- end }}
{{- if gt (int .Values.state.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-state
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "kaptan.selector" . | nindent 6 }}
      app.kubernetes.io/component: state
{{- end }}
{{- end }}
