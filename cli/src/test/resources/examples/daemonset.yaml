apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: log-collector
  namespace: kube-system
  labels: {k8s-app: logging}
spec:
  selector: {matchLabels: {name: log-collector}}
  template:
    metadata: {labels: {name: log-collector}}
    spec:
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule}
      containers:
        - name: collector
          image: example.org/fluentd:v5.0.1
          resources: {limits: {memory: 200Mi}, requests: {cpu: 100m, memory: 200Mi}}
          volumeMounts: [{name: varlog, mountPath: /var/log}]
      terminationGracePeriodSeconds: 30
      volumes: [{name: varlog, hostPath: {path: /var/log}}]
--- # promised
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {namespace: kube-system}
  status: {desiredNumberScheduled: 4, numberAvailable: 4, numberMisscheduled: 0}
