scenarios:
  readiness follows its thresholds:
  - pod: {containers: [{readinessProbe: {http: ok, successThreshold: 2, failureThreshold: 2}}]}
  - set c readinessProbe: fail
  - set c readinessProbe: ok
  readiness is probed until the container stops:
  - pod: {terminationGracePeriodSeconds: 90, containers: [{readinessProbe: {http: ok}, preStop: {exec: hang}}]}
  - delete
  - set c readinessProbe: fail
  - set c readinessProbe: ok
  - set c preStop: ok
  a failing liveness probe does not shorten the grace period:
  - pod: {terminationGracePeriodSeconds: 90, containers: [{livenessProbe: {http: ok}, preStop: {exec: hang}}]}
  - delete
  - set c livenessProbe: fail
  - set c preStop: ok
  a container that its probe is killing stays ready:
  - pod: {terminationGracePeriodSeconds: 90, containers: [{livenessProbe: {http: fail ok}, readinessProbe: {http: ok}, preStop: {exec: hang}}]}
  - set c readinessProbe: fail
  - set c preStop: ok
  readiness changes while another container's postStart hook runs:
  - pod: {containers: [{readinessProbe: {http: ok}}, {name: d, postStart: {exec: ok hang}}]}
  - exit d 1
  - set c readinessProbe: fail
  - set d postStart: ok
  a deadline makes the Pod unready before its containers stop:
  - pod: {terminationGracePeriodSeconds: 90, containers: [{preStop: {exec: hang}}]}
  - patch: {spec: {activeDeadlineSeconds: 1}}
  - set c preStop: ok
  a Pod that is deleted before its startup probe succeeds never starts:
  - pod: {terminationGracePeriodSeconds: 90, containers: [{startupProbe: {http: ok, initialDelaySeconds: 600}, readinessProbe: {http: ok}, preStop: {exec: hang}}]}
  - delete
  - set c preStop: ok
  liveness kills end in a crash loop:
  - pod: {containers: [{livenessProbe: {http: fail, periodSeconds: 1}}]}
  - delete
  startup kills end in a crash loop:
  - pod: {containers: [{startupProbe: {http: fail, periodSeconds: 1}}]}
  - delete
  a probe's grace period replaces the Pod's:
  - pod: {terminationGracePeriodSeconds: 60, containers: [{args: [ignore, serve], livenessProbe: {http: fail ok, terminationGracePeriodSeconds: 1}}]}
  the kill of the last container that never restarts has the Pod's grace period:
  - pod: {restartPolicy: Never, terminationGracePeriodSeconds: 11, containers: [{args: [ignore], livenessProbe: {http: fail, terminationGracePeriodSeconds: 1}}]}
  a probe without its program is an error:
  - pod: {containers: [{startupProbe: {exec: {command: [absent]}, periodSeconds: 5}}, {name: d, readinessProbe: {exec: {command: [absent]}, periodSeconds: 5}}]}
  a probe without its port is an error:
  - pod: {containers: [{livenessProbe: {tcpSocket: {port: absent}, periodSeconds: 5}, readinessProbe: {httpGet: {port: absent}, periodSeconds: 5}}]}
  a probe that times out fails:
  - pod: {containers: [{livenessProbe: {exec: hang ok, timeoutSeconds: 3}}]}
  the period counts from the start of a probe, and the first waits for one:
  - pod: {containers: [{livenessProbe: {exec: slow, periodSeconds: 13, initialDelaySeconds: 0}}]}
  a redirect to another host is a success:
  - pod: {containers: [{startupProbe: {http: "302"}}, {name: d, startupProbe: {http: "304"}}]}
  headers are sent as written, except empty defaults:
  - pod:
      containers:
      - startupProbe:
          http: ok
          httpGet:
            path: a b?x=1&y=%41#z
            httpHeaders: [{name: host, value: app.example}, {name: Accept, value: ""}, {name: X-A, value: "1"}, {name: x-a, value: "2"}, {name: X-Empty, value: ""}]
        livenessProbe: {http: ok, httpGet: {httpHeaders: [{name: user-agent, value: ""}, {name: Host, value: ""}]}}
  a readiness gate keeps the Pod unready:
  - pod: {readinessGates: [{conditionType: example.com/gate}]}
  - patch status: {status: {conditions: [{type: example.com/gate, status: "False"}]}}
  - patch status: {status: {conditions: [{type: example.com/gate, status: Unknown}]}}
  - patch status: {status: {conditions: [{type: example.com/gate, status: "True"}]}}
needEngine:
  only literal variables are expanded in a probe, and none in a hook:
  - pod:
      containers:
      - env: [{name: A, value: a}, {name: B, value: $(A)b}, {name: C, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        readinessProbe: {exec: {command: [sh, -c, 'echo "$0"; false', '<$(A)> <$(B)> <$(C)> <$(D)> <$$(A)>']}, periodSeconds: 10}
        postStart: {exec: {command: [sh, -c, 'echo "$0" >/hook', '<$(A)>']}}
  - see c: cat /hook
  a closed port fails HTTP, TCP and gRPC probes:
  - pod:
      containers:
      - {readinessProbe: {httpGet: {port: 81}, periodSeconds: 10}}
      - {name: d, readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 10}}
      - {name: e, readinessProbe: {grpc: {port: 81}, periodSeconds: 10, timeoutSeconds: 1}}
  a probe that cannot be executed is an error, but a shell's 127 a failure:
  - pod:
      restartPolicy: Never
      containers:
      - {livenessProbe: {exec: {command: [/etc/passwd]}, periodSeconds: 5}}
      - {name: d, livenessProbe: {exec: {command: [sh, -c, absent]}}}
  an HTTPS probe of an HTTP server fails:
  - pod: {containers: [{see: 'httpd -p 8080', readinessProbe: {httpGet: {port: 8080, scheme: HTTPS}, initialDelaySeconds: 3, periodSeconds: 10, timeoutSeconds: 2}}]}
