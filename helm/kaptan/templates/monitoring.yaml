{{- if .Values.serviceMonitor.enabled }}
{{- $ports := dict "gateway" 6443 "scheduler" 10259 "controller" 10257 }}
{{- if not .Values.externalEtcd.endpoints }}
{{- $_ := set $ports "state" 2381 }}
{{- end }}
{{- range $component, $port := $ports }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $component }}-metrics
  labels:
    {{- include "kaptan.labels" $ | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  selector:
    {{- include "kaptan.selector" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
  ports:
  - {name: {{ $component }}, port: {{ $port }}}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ merge (include "kaptan.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "kaptan.selector" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
  {{- range $component, $port := $ports }}
  - port: {{ $component }}
    interval: {{ $.Values.serviceMonitor.interval }}
    {{- if ne $component "state" }}
    authorization: {credentials: {name: {{ $.Release.Name }}-monitoring-keys, key: monitoring.token}}
    {{- end }}
    {{- if eq $component "gateway" }}
    scheme: https
    tlsConfig:
      serverName: {{ $.Release.Name }}-gateway
      ca: {secret: {name: {{ $.Release.Name }}-monitoring-keys, key: ca.crt}}
    {{- end }}
  {{- end }}
{{- end }}
