{{- with .Values.ingress }}
{{- if .host }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $.Release.Name }}-gateway
  labels: {{ include "kaptan.labels" $ | nindent 4 }}
  annotations: {{ toYaml .annotations | nindent 4 }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  rules:
  - host: {{ quote .host }}
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: {{ $.Release.Name }}-gateway, port: {name: https}}}}
{{- end }}
{{- end }}
{{- with .Values.tlsRoute }}
{{- if .host }}
---
{{- /* Before Gateway API 1.5, the kind has only an alpha version. */}}
apiVersion: gateway.networking.k8s.io/{{ $.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1/TLSRoute" | ternary "v1" "v1alpha2" }}
kind: TLSRoute
metadata:
  name: {{ $.Release.Name }}-gateway
  labels: {{ include "kaptan.labels" $ | nindent 4 }}
spec:
  parentRefs: {{ toYaml .parentRefs | nindent 2 }}
  hostnames: [{{ quote .host }}]
  rules:
  - backendRefs: [{name: {{ $.Release.Name }}-gateway, port: 6443}]
{{- end }}
{{- end }}
