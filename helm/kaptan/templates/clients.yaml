{{- $controllerArgs := list
      "dev.kaptan.controller.ControllerApplication"
      "--kaptan.client.kubeconfig=/keys/controller-manager.conf"
      (printf "--kaptan.controller.cluster-cidr=%s" .Values.podCidr)
      "--kaptan.controller.root-ca=/keys/ca.crt" }}
{{- $schedulerArgs := list
      "dev.kaptan.scheduler.SchedulerApplication"
      "--kaptan.client.kubeconfig=/keys/scheduler.conf" }}
{{- $services := list
      (dict "name" "controller" "port" 10257 "args" $controllerArgs "values" .Values.controller)
      (dict "name" "scheduler" "port" 10259 "args" $schedulerArgs "values" .Values.scheduler) }}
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
        - --server.address=0.0.0.0
        - --management.endpoints.web.exposure.include=health
        - --management.endpoint.health.show-details=never
        env:
        - {name: KAPTAN_LOGGING_FORMAT, value: {{ $.Values.loggingFormat }}}
        ports:
        - {name: health, containerPort: {{ $service.port }}}
        startupProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 2, failureThreshold: 300}
        livenessProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 6}
        resources: {{ toYaml $service.values.resources | nindent 10 }}
        volumeMounts:
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: keys, secret: {secretName: {{ $.Release.Name }}-{{ $service.name }}-keys, defaultMode: 0440}}
      - {name: tmp, emptyDir: {}}
{{- end }}
