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
        - --kaptan.gateway.advertise-address=$(POD_IP)
        - --kaptan.gateway.service-cidr={{ .Values.serviceCidr }}
        {{- with .Values.kubernetesVersion }}
        - --kaptan.gateway.kubernetes-version={{ . }}
        {{- end }}
        {{- /* The Service keeps sending clients here until the endpoint change has propagated. */}}
        - --kaptan.gateway.shutdown.delay-duration=5s
        {{- $stores := list }}
        {{- range $host := splitList "," (include "kaptan.members" .) }}
        {{- $stores = append $stores (printf "https://%s:2379" $host) }}
        {{- end }}
        - --kaptan.gateway.store.endpoints={{ join "," $stores }}
        - --kaptan.gateway.store.ca=/keys/etcd-ca.crt
        - --kaptan.gateway.store.certificate=/keys/apiserver-etcd-client.crt
        - --kaptan.gateway.store.key=/keys/apiserver-etcd-client.key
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
        env:
        - {name: KAPTAN_LOGGING_FORMAT, value: {{ .Values.loggingFormat }}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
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
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: keys, secret: {secretName: {{ .Release.Name }}-gateway-keys, defaultMode: 0440}}
      - {name: tmp, emptyDir: {}}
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
