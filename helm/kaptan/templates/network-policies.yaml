{{- if .Values.networkPolicy.enabled }}
{{- $labels := include "kaptan.selector" . | fromYaml }}
{{- $release := dict "matchLabels" $labels }}
{{- $gateway := dict "matchLabels" (merge (dict "app.kubernetes.io/component" "gateway") $labels) }}
{{- $state := dict "matchLabels" (merge (dict "app.kubernetes.io/component" "state") $labels) }}
# Isolates all Pods of the release. The other policy adds to it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  podSelector: {{ toJson $release }}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {{ toJson $gateway }}}]
    ports: [{port: 2379}, {port: 10250}]
  - from: [{podSelector: {{ toJson $state }}}]
    ports: [{port: 2380}]
  {{- with .Values.networkPolicy.metricsClients }}
  - from: {{ toJson . }}
    ports: [{port: 2381}, {port: 6443}, {port: 10257}, {port: 10259}]
  {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  podSelector: {{ toJson $gateway }}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: 6443}]
    {{- with .Values.networkPolicy.apiClients }}
    from: {{ prepend . (dict "podSelector" $release) | toJson }}
    {{- end }}
{{- end }}
