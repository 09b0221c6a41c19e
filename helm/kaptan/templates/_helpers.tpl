{{- define "kaptan.labels" -}}
app.kubernetes.io/name: kaptan
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "kaptan.selector" -}}
app.kubernetes.io/name: kaptan
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "kaptan.image" -}}
{{ .Values.image.repository }}:{{ kindIs "string" .Values.image.tag | ternary .Values.image.tag (int64 .Values.image.tag) }}
{{- end }}

{{/* The store members' names, as listed in their certificate. */}}
{{- define "kaptan.members" -}}
{{- $hosts := list }}
{{- range $i := until (int .Values.state.replicas) }}
{{- $hosts = append $hosts (printf "%s-state-%d.%s-state.%s.svc" $.Release.Name $i $.Release.Name $.Release.Namespace) }}
{{- end }}
{{- join "," $hosts }}
{{- end }}

{{/* Settings shared by all Pods. They meet the restricted Pod Security Standard. */}}
{{- define "kaptan.pod" -}}
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{ toYaml . | nindent 2 }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.affinity }}
affinity: {{ toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "kaptan.container" -}}
image: {{ include "kaptan.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Prefers different nodes for the replicas of one service. */}}
{{- define "kaptan.spread" -}}
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: ScheduleAnyway
  labelSelector:
    matchLabels:
      app.kubernetes.io/instance: {{ .root.Release.Name }}
      app.kubernetes.io/component: {{ .component }}
{{- end }}

{{/* Continues a list of a container or a Pod with a service's extra values. */}}
{{- define "kaptan.extra" -}}
{{- with . }}{{ toYaml . }}{{ end }}
{{- end }}

{{/* Of the values ipv4 and ipv6, those of the cluster's IP families, with a comma between them. */}}
{{- define "kaptan.perFamily" -}}
{{- get (dict "ipv4" .ipv4 "ipv6" .ipv6 "dual" (printf "%s,%s" .ipv4 .ipv6)) (.root.Values.ipFamily | default "ipv4") }}
{{- end }}

{{- define "kaptan.podCidrs" -}}
{{- include "kaptan.perFamily" (dict "root" . "ipv4" .Values.podCidr "ipv6" "fd00:10:244::/56") }}
{{- end }}

{{/* The address at an offset in the Service CIDR. */}}
{{- define "kaptan.serviceIp" -}}
{{- $octets := .root.Values.serviceCidr | splitList "/" | first | splitList "." }}
{{- append (initial $octets) .offset | join "." }}
{{- end }}

{{/* The sibling of the Service CIDR, in which nodes expect the addresses of LoadBalancer Services. */}}
{{- define "kaptan.loadBalancerCidr" -}}
{{- $parts := regexSplit "[./]" .Values.serviceCidr -1 }}
{{- $network := add (mul (atoi (index $parts 0)) 65536) (mul (atoi (index $parts 1)) 256) (atoi (index $parts 2)) }}
{{- $size := 1 }}
{{- range until (int (sub 24 (atoi (last $parts)))) }}{{ $size = mul $size 2 }}{{ end }}
{{- if or (mod $network $size) (ne (index $parts 3) "0") }}
{{- fail (printf "serviceCidr %s does not start at the first address of its range" .Values.serviceCidr) }}
{{- end }}
{{- $sibling := ternary (add $network $size) (sub $network $size) (eq (mod (div $network $size) 2) 0) }}
{{- printf "%d.%d.%d.0/%s" (div $sibling 65536) (mod (div $sibling 256) 256) (mod $sibling 256) (last $parts) }}
{{- end }}

{{/* Whether two CIDRs of at most /24 overlap: "true" or nothing. */}}
{{- define "kaptan.overlap" -}}
{{- $size := 1 }}
{{- range until (int (sub 24 (min (atoi (base (first .))) (atoi (base (last .)))))) }}{{ $size = mul $size 2 }}{{ end }}
{{- $blocks := list }}
{{- range . }}
{{- $octets := splitList "." . }}
{{- $blocks = append $blocks (div (add (mul (atoi (index $octets 0)) 65536) (mul (atoi (index $octets 1)) 256) (atoi (index $octets 2))) $size) }}
{{- end }}
{{- if eq (first $blocks) (last $blocks) }}true{{ end }}
{{- end }}

{{/* Only /healthz is served, unless Prometheus scrapes the port. */}}
{{- define "kaptan.management" -}}
- --server.address=0.0.0.0
- --management.endpoints.web.exposure.include=health{{ if .Values.serviceMonitor.enabled }},prometheus{{ end }}
{{- end }}
