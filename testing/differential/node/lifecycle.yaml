scenarios:
  a crash loop backs off:
  - pod: {containers: [{args: [exit 1]}]}
  - delete
  a completed container of a Pod that always restarts backs off:
  - pod: {containers: [{args: [exit 0]}]}
  - delete
  a missing program backs off like a crash:
  - pod: {containers: [{command: [absent]}]}
  - delete
  a missing program fails a Pod that never restarts:
  - pod: {restartPolicy: Never, containers: [{command: [absent]}]}
  a missing program of an init container fails the Pod:
  - pod: {restartPolicy: Never, initContainers: [{name: i, command: [absent]}]}
  a new image ends a crash loop:
  - pod: {containers: [{args: [exit 1, exit 1, exit 1, serve]}]}
  - patch: {spec: {containers: [{name: c, image: "docker.io/library/busybox:1.36"}]}}
  statuses are sorted by name, except those of init containers:
  - pod: {initContainers: [{name: j, args: [exit 0]}, {name: i, args: [exit 0]}], containers: [{name: z}, {name: a}]}
  a Pod ends with its last container:
  - pod: {restartPolicy: OnFailure, containers: [{}, {name: d}]}
  - exit c 0
  - exit d 1
  - exit d 0
  an exit is not reported while another container terminates:
  - pod: {terminationGracePeriodSeconds: 90, containers: [{}, {name: d, args: [ignore]}]}
  - delete
  - exit d 0
  sidecars stop after the containers, in reverse order:
  - pod:
      terminationGracePeriodSeconds: 60
      initContainers: [{name: a, restartPolicy: Always}, {name: b, restartPolicy: Always, args: [serve 0 10]}]
      containers: [{args: [serve 0 10]}]
  - delete
  sidecars get two seconds after the grace period:
  - pod: {terminationGracePeriodSeconds: 10, initContainers: [{name: s, restartPolicy: Always, args: [ignore]}], containers: [{args: [ignore]}]}
  - delete
  a sidecar does not wait for an init container to stop:
  - pod: {terminationGracePeriodSeconds: 60, initContainers: [{name: s, restartPolicy: Always}, {name: i, args: [serve 0 10]}]}
  - delete
  a Job's Pod ends after its sidecar:
  - pod: {restartPolicy: Never, terminationGracePeriodSeconds: 90, initContainers: [{name: s, restartPolicy: Always, args: [serve 1], preStop: {exec: hang}}]}
  - exit c 0
  - set s preStop: ok
  a failed init container stops the sidecars:
  - pod: {restartPolicy: Never, terminationGracePeriodSeconds: 90, initContainers: [{name: s, restartPolicy: Always, preStop: {exec: hang}}, {name: i}]}
  - exit i 1
  - set s preStop: ok
  a Pod stays initialized while a sidecar restarts:
  - pod: {initContainers: [{name: s, restartPolicy: Always, startupProbe: {exec: ok hang, timeoutSeconds: 600}}]}
  - exit s 1
  - set s startupProbe: ok
  initialization does not wait for an earlier sidecar again:
  - pod: {initContainers: [{name: s, restartPolicy: Always, startupProbe: {exec: ok hang, timeoutSeconds: 600}}, {name: i}]}
  - exit s 1
  - exit i 0
  a container exits while the last sidecar starts again:
  - pod: {initContainers: [{name: s, restartPolicy: Always, startupProbe: {exec: ok hang, timeoutSeconds: 600}}]}
  - exit s 1
  - exit c 1
  - set s startupProbe: ok
  init containers run again in a new sandbox:
  - pod: {initContainers: [{name: i}]}
  - exit i 0
  - kill sandbox
  - exit i 0
  ephemeral containers do not keep a Pod running:
  - pod: {restartPolicy: Never}
  - patch ephemeralcontainers: {spec: {ephemeralContainers: [{name: f}, {name: e, args: [exit 1]}]}}
  - exit c 0
  an ephemeral container starts during initialization:
  - pod: {initContainers: [{name: i}]}
  - patch ephemeralcontainers: {spec: {ephemeralContainers: [{name: e, targetContainerName: i}]}}
  - delete
  a finalizer keeps the last status:
  - pod: {metadata: {finalizers: [example.com/hold]}, containers: [{args: [serve 3]}]}
  - delete
  - patch: {metadata: {finalizers: null}}
  a missing ConfigMap of a variable delays only its container:
  - pod: {containers: [{envFrom: [{configMapRef: {name: $name}}]}, {name: d}]}
  - create configmap: {data: {k: v}}
  a Pod is deleted while its variable is missing:
  - create secret: {stringData: {other: v}}
  - pod: {containers: [{env: [{name: K, valueFrom: {secretKeyRef: {name: $name, key: k}}}]}]}
  - delete
  a Pod is deleted while its volume is missing:
  - pod: {volumes: [{name: v, configMap: {name: $name}}], containers: [{volumeMounts: [{name: v, mountPath: /v}]}]}
  - delete
  a Pod that does not fit is rejected:
  - pod: {nodeSelector: {absent: label}}
  an infeasible resize leaves the container as it is:
  - pod: {containers: [{resources: {requests: {cpu: 5m}}}]}
  - patch resize: {spec: {containers: [{name: c, resources: {requests: {cpu: "1000"}}}]}}
  - exit c 0
  - patch resize: {spec: {containers: [{name: c, resources: {requests: {cpu: 10m}}}]}}
  restarts for a resize do not back off:
  - pod: {containers: [{resources: {requests: {cpu: 5m}}, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}
  - patch resize: {spec: {containers: [{name: c, resources: {requests: {cpu: 10m}}}]}}
  - patch resize: {spec: {containers: [{name: c, resources: {requests: {cpu: 20m}}}]}}
  - patch resize: {spec: {containers: [{name: c, resources: {requests: {cpu: 30m}}}]}}
needEngine:
  a termination message keeps its end:
  - pod: {restartPolicy: Never, containers: [{args: [exit 0], see: '{ seq 2000; echo the cause; } >/dev/termination-log'}]}
  the termination messages of a Pod share one limit:
  - pod:
      restartPolicy: Never
      containers: [{args: [exit 0], see: 'seq 2000 >/dev/termination-log'}, {name: d, args: [exit 0]}, {name: e, args: [exit 0]}, {name: f, args: [exit 0]}]
  a termination message falls back to the end of the log:
  - pod:
      restartPolicy: Never
      containers:
      - {args: [exit 1], terminationMessagePolicy: FallbackToLogsOnError, see: 'seq 200 >/proc/$$/fd/1'}
      - {name: d, args: [exit 1], terminationMessagePolicy: FallbackToLogsOnError, see: 'seq 10000000 10001000 | xargs -n 9 >/proc/$$/fd/1'}
      - {name: e, args: [exit 0], terminationMessagePolicy: FallbackToLogsOnError, see: 'echo unused >/proc/$$/fd/1'}
  a container that exceeds its memory is killed:
  - pod: {restartPolicy: Never, containers: [{command: [sh, -c, 'sleep 5; exec tail /dev/zero'], resources: {limits: {memory: 24Mi}}}]}
  an image that must not be pulled is missing:
  - pod: {containers: [{image: "absent:1"}, {name: d, image: "Not:A:Name"}]}
  - delete
  a container must not run as root:
  - pod: {containers: [{securityContext: {runAsNonRoot: true}}, {name: d, securityContext: {runAsNonRoot: true, runAsUser: 0}}]}
  an annotation, a label and a resize reach their files:
  - pod:
      metadata: {labels: {version: old}}
      volumes:
      - name: v
        downwardAPI:
          items:
          - {path: a, fieldRef: {fieldPath: "metadata.annotations['ready']"}}
          - {path: l, fieldRef: {fieldPath: metadata.labels}}
          - {path: m, resourceFieldRef: {containerName: c, resource: limits.memory, divisor: 1Mi}}
      containers: [{volumeMounts: [{name: v, mountPath: /v}], resources: {limits: {memory: 64Mi}}}]
  - patch: {metadata: {annotations: {ready: "yes"}}}
  - see c: cat /v/*
  - patch: {metadata: {labels: {version: new}}}
  - see c: cat /v/*
  - patch resize: {spec: {containers: [{name: c, resources: {limits: {memory: 96Mi}}}]}}
  - see c: cat /v/*
