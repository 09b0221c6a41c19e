apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: default
spec:
  hostNetwork: true
  serviceAccount: robot
  initContainers:
  - name: i
    image: registry:5000/x
    restartPolicy: Always
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    imagePullPolicy: Always
  containers:
  - name: c
    image: nginx:1.27
    ports:
    - containerPort: 80
      protocol: TCP
      hostPort: 80
    resources:
      limits:
        cpu: "1"
        memory: 1Gi
      requests:
        memory: 512Mi
        cpu: "1"
    livenessProbe:
      httpGet:
        port: 80
        path: /
        scheme: HTTP
      failureThreshold: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    env:
    - name: A
      valueFrom:
        fieldRef:
          fieldPath: metadata.name
          apiVersion: v1
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    imagePullPolicy: IfNotPresent
  volumes:
  - name: e
    emptyDir: {}
  - name: c
    configMap:
      name: x
      defaultMode: 420
  - name: p
    projected:
      sources:
      - serviceAccountToken:
          path: t
          expirationSeconds: 3600
      defaultMode: 420
  dnsPolicy: ClusterFirst
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  terminationGracePeriodSeconds: 30
  serviceAccountName: robot
  enableServiceLinks: true
status: {}
