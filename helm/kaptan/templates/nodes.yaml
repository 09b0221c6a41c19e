{{- range $i := until (int .Values.simulatedNodes.count) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $.Release.Name }}-node-{{ $i }}
  labels: {{ include "kaptan.labels" $ | nindent 4 }}
spec:
  replicas: 1
  # Two agents with the same node name would conflict.
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "kaptan.selector" $ | nindent 6 }}
      app.kubernetes.io/component: node-{{ $i }}
  template:
    metadata:
      labels:
        {{- include "kaptan.selector" $ | nindent 8 }}
        app.kubernetes.io/component: node-{{ $i }}
    spec:
      automountServiceAccountToken: false
      {{- include "kaptan.pod" $ | nindent 6 }}
      containers:
      - name: agent
        {{- include "kaptan.container" $ | nindent 8 }}
        args:
        - dev.kaptan.agent.AgentApplication
        - --kaptan.client.kubeconfig=/keys/kubelet-node-{{ $i }}.conf
        - --kaptan.agent.node-name=node-{{ $i }}
        - --kaptan.agent.simulated=true
        - --kaptan.agent.data-dir=/data
        - --kaptan.agent.listen=0.0.0.0:10250
        - --kaptan.agent.node-address=$(POD_IP)
        - --kaptan.agent.cluster-cidr={{ include "kaptan.podCidrs" $ }}
        - --kaptan.agent.tls.certificate=/keys/kubelet-node-{{ $i }}.crt
        - --kaptan.agent.tls.key=/keys/kubelet-node-{{ $i }}.key
        - --kaptan.agent.tls.client-ca=/keys/ca.crt
        {{- include "kaptan.extra" $.Values.simulatedNodes.extraArgs | nindent 8 }}
        env:
        - {name: KAPTAN_LOGGING_FORMAT, value: {{ $.Values.loggingFormat }}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        {{- include "kaptan.extra" $.Values.simulatedNodes.extraEnv | nindent 8 }}
        ports:
        - {name: https, containerPort: 10250}
        startupProbe: {tcpSocket: {port: https}, periodSeconds: 2, failureThreshold: 300}
        livenessProbe: {tcpSocket: {port: https}, periodSeconds: 20, failureThreshold: 6}
        resources: {{ toYaml $.Values.simulatedNodes.resources | nindent 10 }}
        volumeMounts:
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: data, mountPath: /data}
        - {name: tmp, mountPath: /tmp}
        {{- include "kaptan.extra" $.Values.simulatedNodes.extraVolumeMounts | nindent 8 }}
      volumes:
      - {name: keys, secret: {secretName: {{ $.Release.Name }}-node-{{ $i }}-keys, defaultMode: 0440}}
      - {name: data, emptyDir: {}}
      - {name: tmp, emptyDir: {}}
      {{- include "kaptan.extra" $.Values.simulatedNodes.extraVolumes | nindent 6 }}
{{- end }}
