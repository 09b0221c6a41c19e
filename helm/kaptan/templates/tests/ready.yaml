# Succeeds when the API server and the nodes are ready.
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  labels:
    {{- include "kaptan.selector" . | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- include "kaptan.pod" . | nindent 2 }}
  containers:
  - name: await
    {{- include "kaptan.container" . | nindent 4 }}
    args:
    - dev.kaptan.cli.Main
    - await
    - --kubeconfig=/keys/scheduler.conf
    - --nodes={{ .Values.simulatedNodes.count }}
    volumeMounts:
    - {name: keys, mountPath: /keys, readOnly: true}
    - {name: tmp, mountPath: /tmp}
  volumes:
  - {name: keys, secret: {secretName: {{ .Release.Name }}-scheduler-keys, defaultMode: 0440}}
  - {name: tmp, emptyDir: {}}
