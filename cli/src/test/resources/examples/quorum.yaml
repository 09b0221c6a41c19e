# Three members of a database that must not share a node, of which one may be unavailable.
apiVersion: v1
kind: Service
metadata: {name: zk-hs, labels: {app: zk}}
spec:
  ports: [{port: 2888, name: server}, {port: 3888, name: leader-election}]
  clusterIP: None
  selector: {app: zk}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zk-pdb}
spec: {selector: {matchLabels: {app: zk}}, maxUnavailable: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk}
spec:
  selector: {matchLabels: {app: zk}}
  serviceName: zk-hs
  replicas: 3
  updateStrategy: {type: RollingUpdate}
  podManagementPolicy: OrderedReady
  template:
    metadata: {labels: {app: zk}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchExpressions: [{key: app, operator: In, values: [zk]}]}
              topologyKey: kubernetes.io/hostname
      containers:
        - name: zookeeper
          imagePullPolicy: Always
          image: example.org/zookeeper:1.0
          resources: {requests: {memory: 1Gi, cpu: "0.5"}}
          ports: [{containerPort: 2181, name: client}, {containerPort: 2888, name: server}]
          command: [sh, -c, start-zookeeper --servers=3]
          readinessProbe:
            exec: {command: [sh, -c, zookeeper-ready 2181]}
            initialDelaySeconds: 10
            timeoutSeconds: 5
          livenessProbe:
            exec: {command: [sh, -c, zookeeper-ready 2181]}
            initialDelaySeconds: 10
            timeoutSeconds: 5
          volumeMounts: [{name: datadir, mountPath: /var/lib/zookeeper}]
      securityContext: {runAsUser: 1000, fsGroup: 1000}
  volumeClaimTemplates:
    - metadata: {name: datadir}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
--- # promised
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
- {apiVersion: v1, kind: Pod, spec: {nodeName: node-1}}
- {apiVersion: v1, kind: Pod, spec: {nodeName: node-2}}
- {apiVersion: v1, kind: Pod, spec: {nodeName: node-3}}
