# The driver runs in client mode, so that Kubernetes restarts it. It creates the executors and their claims.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: spark}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects: [{kind: ServiceAccount, name: default}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: driver}
spec:
  selector: {matchLabels: {results: "true"}}
  template:
    metadata: {labels: {results: "true"}}
    spec:
      securityContext: {fsGroup: 9999}
      containers:
        - name: driver
          image: kaptan-test/spark:1
          env:
            - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: CLAIM, value: spark.kubernetes.executor.volumes.persistentVolumeClaim.spark-local-dir-1}
          command:
            - java
            - -Xmx512m
            - -Dspark.app.name=sum
            - -Dspark.master=k8s://https://kubernetes.default.svc
            - -Dspark.driver.host=$(ADDRESS)
            - -Dspark.ui.enabled=false
            - -Dspark.log.level=WARN
            - -Dspark.executor.instances=2
            - -Dspark.executor.memory=512m
            - -Dspark.kubernetes.container.image=kaptan-test/spark:1
            - -Dspark.kubernetes.driver.pod.name=driver-0
            - -Dspark.kubernetes.driver.requestTimeout=60000
            - -Dspark.kubernetes.executor.request.cores=100m
            - -D$(CLAIM).options.claimName=OnDemand
            - -D$(CLAIM).options.storageClass=standard
            - -D$(CLAIM).options.sizeLimit=100Mi
            - -D$(CLAIM).mount.path=/data
            - Sum
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
