# Flink's client creates the JobManager's Deployment, and that creates the TaskManager.
# The latest checkpoint is named in a ConfigMap and stored on the claim, so both must be of one moment.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: flink}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects: [{kind: ServiceAccount, name: default}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: flink}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 100Mi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: client}
data:
  config.yaml: |
    execution.target: kubernetes-application
    execution.checkpointing.interval: 1s
    execution.checkpointing.dir: file:///data/checkpoints
    high-availability.type: kubernetes
    high-availability.storageDir: file:///data/ha
    jobmanager.memory.process.size: 768m
    taskmanager.memory.process.size: 1024m
    kubernetes.cluster-id: sum
    kubernetes.container.image.ref: kaptan-test/flink:1
    kubernetes.entry.path: entrypoint
    kubernetes.pod-template-file.default: /client/pod.yaml
    kubernetes.jobmanager.cpu.amount: 0.25
    kubernetes.jobmanager.cpu.limit-factor: 4
    kubernetes.taskmanager.cpu.amount: 0.25
    kubernetes.taskmanager.cpu.limit-factor: 4
    kubernetes.taskmanager.labels: results:true
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: {name: template}
    spec:
      securityContext: {fsGroup: 9999}
      volumes: [{name: data, persistentVolumeClaim: {claimName: flink}}]
      containers: [{name: flink-main-container, volumeMounts: [{name: data, mountPath: /data}]}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: client}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      volumes: [{name: client, configMap: {name: client}}]
      containers:
        - name: client
          image: kaptan-test/flink:1
          args: [java, org.apache.flink.client.cli.CliFrontend, run, --class, Sum, "local:///opt/lib/sum.jar"]
          env: [{name: FLINK_CONF_DIR, value: /client}]
          volumeMounts: [{name: client, mountPath: /client}]
