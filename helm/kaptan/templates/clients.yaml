{{- $controllerArgs := list
      "dev.kaptan.controller.ControllerApplication"
      "--kaptan.client.kubeconfig=/keys/controller-manager.conf"
      (printf "--kaptan.controller.cluster-cidr=%s" (include "kaptan.podCidrs" .))
      "--kaptan.controller.root-ca=/keys/ca.crt" }}
{{- if .Values.join.address }}
{{- $controllerArgs = concat $controllerArgs (list
      "--kaptan.controller.cluster-signing.certificate=/keys/ca.crt"
      "--kaptan.controller.cluster-signing.key=/keys/ca.key"
      (printf "--kaptan.controller.cluster-dns=%s" (include "kaptan.serviceIp" (dict "root" . "offset" 10)))
      (printf "--kaptan.controller.load-balancer-cidr=%s" (include "kaptan.loadBalancerCidr" .))) }}
{{- end }}
{{- $schedulerArgs := list
      "dev.kaptan.scheduler.SchedulerApplication"
      "--kaptan.client.kubeconfig=/keys/scheduler.conf" }}
{{- $services := list
      (dict "name" "controller" "keys" (ternary "controller" "signer" (empty .Values.join.address)) "port" 10257 "args" $controllerArgs "values" .Values.controller)
      (dict "name" "scheduler" "keys" "scheduler" "port" 10259 "args" $schedulerArgs "values" .Values.scheduler) }}
{{- range $service := $services }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $.Release.Name }}-{{ $service.name }}
  labels: {{ include "kaptan.labels" $ | nindent 4 }}
spec:
  replicas: {{ $service.values.replicas }}
  selector:
    matchLabels:
      {{- include "kaptan.selector" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $service.name }}
  template:
    metadata:
      labels:
        {{- include "kaptan.selector" $ | nindent 8 }}
        app.kubernetes.io/component: {{ $service.name }}
    spec:
      automountServiceAccountToken: false
      {{- include "kaptan.pod" $ | nindent 6 }}
      {{- include "kaptan.spread" (dict "root" $ "component" $service.name) | nindent 6 }}
      containers:
      - name: {{ $service.name }}
        {{- include "kaptan.container" $ | nindent 8 }}
        args:
        {{- range $service.args }}
        - {{ . }}
        {{- end }}
        # Probes come from outside the Pod. Metrics still require credentials.
        {{- include "kaptan.management" $ | nindent 8 }}
        - --management.endpoint.health.show-details=never
        {{- include "kaptan.extra" $service.values.extraArgs | nindent 8 }}
        env:
        - {name: KAPTAN_LOGGING_FORMAT, value: {{ $.Values.loggingFormat }}}
        {{- include "kaptan.extra" $service.values.extraEnv | nindent 8 }}
        ports:
        - {name: health, containerPort: {{ $service.port }}}
        startupProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 2, failureThreshold: 300}
        livenessProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 6}
        resources: {{ toYaml $service.values.resources | nindent 10 }}
        volumeMounts:
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: tmp, mountPath: /tmp}
        {{- include "kaptan.extra" $service.values.extraVolumeMounts | nindent 8 }}
      volumes:
      - {name: keys, secret: {secretName: {{ $.Release.Name }}-{{ $service.keys }}-keys, defaultMode: 0440}}
      - {name: tmp, emptyDir: {}}
      {{- include "kaptan.extra" $service.values.extraVolumes | nindent 6 }}
{{- end }}
