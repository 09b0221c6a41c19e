apiVersion: v1
kind: Service
metadata: {name: kafka}
spec: {clusterIP: None, selector: {app: kafka}, ports: [{port: 9092}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      securityContext: {fsGroup: 9999}
      containers:
        - name: kafka
          image: kaptan-test/kafka:1
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: client}
spec:
  selector: {matchLabels: {results: "true"}}
  template:
    metadata: {labels: {results: "true"}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: client
          image: kaptan-test/kafka:1
          command: [sh, -c, 'until getent hosts kafka; do sleep 1; done; exec java -Xmx64m Sum']
