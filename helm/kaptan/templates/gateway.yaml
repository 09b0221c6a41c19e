{{- $files := dict }}
{{- with .Values.audit.rules }}
{{- $policy := dict "apiVersion" "audit.k8s.io/v1" "kind" "Policy" "omitStages" $.Values.audit.omitStages "rules" . }}
{{- $_ := set $files "audit-policy.yaml" (toYaml $policy) }}
{{- end }}
{{- with .Values.oidc.ca }}
{{- $_ := set $files "oidc-ca.crt" . }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{ include "kaptan.labels" . | nindent 4 }}
data: {{ toYaml $files | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{ include "kaptan.labels" . | nindent 4 }}
  {{- with .Values.gateway.service.annotations }}
  annotations: {{ toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.gateway.service.type }}
  {{- with .Values.gateway.service.externalIPs }}
  externalIPs: {{ toJson . }}
  {{- end }}
  selector:
    {{- include "kaptan.selector" . | nindent 4 }}
    app.kubernetes.io/component: gateway
  ports:
  - {name: https, port: 6443, targetPort: https}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.gateway.replicas }}
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels:
      {{- include "kaptan.selector" . | nindent 6 }}
      app.kubernetes.io/component: gateway
  template:
    metadata:
      labels:
        {{- include "kaptan.selector" . | nindent 8 }}
        app.kubernetes.io/component: gateway
      # A new Pod also shows whether the files are valid, before it replaces an old one.
      annotations:
        checksum/files: {{ toYaml $files | sha256sum }}
    spec:
      automountServiceAccountToken: false
      {{- include "kaptan.pod" . | nindent 6 }}
      {{- include "kaptan.spread" (dict "root" . "component" "gateway") | nindent 6 }}
      containers:
      - name: gateway
        {{- include "kaptan.container" . | nindent 8 }}
        args:
        - dev.kaptan.gateway.GatewayApplication
        - --kaptan.gateway.listen=0.0.0.0:6443
        - --kaptan.gateway.advertise-address={{ .Values.join.address | default "$(POD_IP)" }}
        - --kaptan.gateway.service-cidr={{ include "kaptan.perFamily" (dict "root" . "ipv4" .Values.serviceCidr "ipv6" "fd00:10:96::/112") }}
        {{- with .Values.kubernetesVersion }}
        - --kaptan.gateway.kubernetes-version={{ . }}
        {{- end }}
        {{- /* The Service keeps sending clients here until the endpoint change has propagated. */}}
        - --kaptan.gateway.shutdown.delay-duration=5s
        {{- with .Values.externalEtcd.endpoints }}
        - --kaptan.gateway.store.endpoints={{ join "," . }}
        {{- if $.Values.externalEtcd.secretName }}
        - --kaptan.gateway.store.ca=/etcd/ca.crt
        - --kaptan.gateway.store.certificate=/etcd/tls.crt
        - --kaptan.gateway.store.key=/etcd/tls.key
        {{- end }}
        {{- else }}
        {{- $stores := list }}
        {{- range $host := splitList "," (include "kaptan.members" .) }}
        {{- $stores = append $stores (printf "https://%s:2379" $host) }}
        {{- end }}
        - --kaptan.gateway.store.endpoints={{ join "," $stores }}
        - --kaptan.gateway.store.ca=/keys/etcd-ca.crt
        - --kaptan.gateway.store.certificate=/keys/apiserver-etcd-client.crt
        - --kaptan.gateway.store.key=/keys/apiserver-etcd-client.key
        {{- end }}
        - --kaptan.gateway.store-id-file=/keys/store-id
        - --kaptan.gateway.tls.certificate=/keys/apiserver.crt
        - --kaptan.gateway.tls.key=/keys/apiserver.key
        - --kaptan.gateway.tls.client-ca=/keys/ca.crt
        - --kaptan.gateway.service-account.signing-key=/keys/sa.key
        - --kaptan.gateway.encryption-provider-config=/keys/encryption.yaml
        - --kaptan.gateway.kubelet.ca=/keys/ca.crt
        - --kaptan.gateway.kubelet.certificate=/keys/apiserver-kubelet-client.crt
        - --kaptan.gateway.kubelet.key=/keys/apiserver-kubelet-client.key
        - --kaptan.gateway.front-proxy.ca=/keys/front-proxy-ca.crt
        - --kaptan.gateway.front-proxy.certificate=/keys/front-proxy-client.crt
        - --kaptan.gateway.front-proxy.key=/keys/front-proxy-client.key
        {{- if .Values.serviceMonitor.enabled }}
        - --kaptan.gateway.token-file=/keys/tokens.csv
        {{- end }}
        {{- if .Values.oidc.issuerUrl }}
        {{- range $name, $value := omit .Values.oidc "secretName" "ca" "scopes" }}
        {{- with $value }}
        - {{ printf "--kaptan.gateway.oidc.%s=%s" (kebabcase $name) . | quote }}
        {{- end }}
        {{- end }}
        {{- if .Values.oidc.ca }}
        - --kaptan.gateway.oidc.ca-file=/config/oidc-ca.crt
        {{- end }}
        - {{ printf "--kaptan.gateway.login.scopes=%s" (join "," .Values.oidc.scopes) | quote }}
        {{- end }}
        {{- if .Values.audit.rules }}
        - --kaptan.gateway.audit.policy-file=/config/audit-policy.yaml
        {{- if .Values.audit.webhookSecretName }}
        - --kaptan.gateway.audit.webhook.config-file=/audit-webhook/kubeconfig
        {{- else }}
        - --kaptan.gateway.audit.log-path=-
        {{- end }}
        {{- end }}
        {{- include "kaptan.extra" .Values.gateway.extraArgs | nindent 8 }}
        env:
        - {name: KAPTAN_LOGGING_FORMAT, value: {{ .Values.loggingFormat }}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        {{- with .Values.oidc.secretName }}
        - {name: KAPTAN_GATEWAY_LOGIN_CLIENTSECRET, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: client-secret}}}
        {{- end }}
        {{- include "kaptan.extra" .Values.gateway.extraEnv | nindent 8 }}
        ports:
        - {name: https, containerPort: 6443}
        startupProbe:
          httpGet: {path: /livez, port: https, scheme: HTTPS}
          periodSeconds: 2
          failureThreshold: 300
        readinessProbe:
          httpGet: {path: "/readyz?exclude=kms-providers", port: https, scheme: HTTPS}
          periodSeconds: 5
          timeoutSeconds: 5
        livenessProbe:
          httpGet: {path: /livez, port: https, scheme: HTTPS}
          periodSeconds: 20
          timeoutSeconds: 10
          failureThreshold: 6
        resources: {{ toYaml .Values.gateway.resources | nindent 10 }}
        volumeMounts:
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: config, mountPath: /config, readOnly: true}
        {{- $secrets := dict "etcd" .Values.externalEtcd.secretName "audit-webhook" .Values.audit.webhookSecretName }}
        {{- range $name, $secret := $secrets }}
        {{- if $secret }}
        - {name: {{ $name }}, mountPath: /{{ $name }}, readOnly: true}
        {{- end }}
        {{- end }}
        - {name: tmp, mountPath: /tmp}
        {{- include "kaptan.extra" .Values.gateway.extraVolumeMounts | nindent 8 }}
      volumes:
      - {name: keys, secret: {secretName: {{ .Release.Name }}-gateway-keys, defaultMode: 0440}}
      - {name: config, configMap: {name: {{ .Release.Name }}-gateway}}
      {{- range $name, $secret := $secrets }}
      {{- if $secret }}
      - {name: {{ $name }}, secret: {secretName: {{ quote $secret }}, defaultMode: 0440}}
      {{- end }}
      {{- end }}
      - {name: tmp, emptyDir: {}}
      {{- include "kaptan.extra" .Values.gateway.extraVolumes | nindent 6 }}
{{- if gt (int .Values.gateway.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{ include "kaptan.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "kaptan.selector" . | nindent 6 }}
      app.kubernetes.io/component: gateway
{{- end }}
