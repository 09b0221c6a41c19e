apiVersion: v1
kind: Pod
metadata: {name: probed, labels: {test: liveness}}
spec:
  containers:
    - name: exec
      image: busybox:1.27.2
      args: [/bin/sh, -c, touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600]
      livenessProbe: {exec: {command: [cat, /tmp/healthy]}, initialDelaySeconds: 5, periodSeconds: 5}
    - name: http
      image: example.org/agnhost:2.40
      args: [liveness]
      ports: [{name: liveness-port, containerPort: 8080}]
      livenessProbe:
        httpGet: {path: /healthz, port: liveness-port, httpHeaders: [{name: Custom-Header, value: Awesome}]}
        failureThreshold: 1
        terminationGracePeriodSeconds: 60
      startupProbe: {httpGet: {path: /healthz, port: liveness-port}, failureThreshold: 30, periodSeconds: 10}
    - name: tcp
      image: example.org/goproxy:0.1
      readinessProbe: {tcpSocket: {port: 8081}, initialDelaySeconds: 15, periodSeconds: 10}
    - name: grpc
      image: example.org/etcd:3.5.1-0
      livenessProbe: {grpc: {port: 2379}, initialDelaySeconds: 10}
    - name: hooked
      image: nginx
      lifecycle:
        postStart: {exec: {command: [/bin/sh, -c, echo Hello > /usr/share/message]}}
        preStop: {exec: {command: [/bin/sh, -c, nginx -s quit]}}
--- # promised
- apiVersion: v1
  kind: Pod
  status:
    containerStatuses:
      - {name: exec, started: true, ready: true, restartCount: 0}
      - {name: http, started: true, ready: true}
      - {name: tcp, ready: true}
      - {name: grpc, ready: true}
      - {name: hooked, ready: true}
