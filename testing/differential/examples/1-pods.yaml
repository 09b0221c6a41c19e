Pod/plain:
  object:
    spec:
      containers: [{name: a, image: "nginx:1"}]
  status:
    phase: Running
    podIP: 10.244.0.5
    podIPs: [{ip: 10.244.0.5}]
    hostIP: 10.0.0.1
    hostIPs: [{ip: 10.0.0.1}]
    conditions: [{type: Ready, status: "True"}]
    containerStatuses:
    - {name: a, image: "nginx:1", imageID: i, ready: true, restartCount: 1, state: {running: {startedAt: "2020-01-01T00:00:00Z"}}}
  related:
  - /spec/hostUsers: [false]
    /spec/hostNetwork: [true]
    /spec/hostPID: [true]
    /spec/hostIPC: [true]
    /spec/shareProcessNamespace: [true]
    /spec/os: [{name: linux}, {name: windows}]
    /spec/containers/0/ports: [[{containerPort: 80}], [{containerPort: 80, hostPort: 81}]]
    /spec/containers/0/securityContext:
    - {procMount: Unmasked}
    - {privileged: true, allowPrivilegeEscalation: false}
    - {capabilities: {add: [CAP_SYS_ADMIN]}, allowPrivilegeEscalation: false}
    - {runAsUser: 1, runAsGroup: 1, readOnlyRootFilesystem: true, seLinuxOptions: {}, seccompProfile: {type: RuntimeDefault}, appArmorProfile: {type: Unconfined}}
    - {windowsOptions: {hostProcess: true}}
    - {windowsOptions: {hostProcess: false, runAsUserName: "a\\b\\c"}}
    /spec/securityContext:
    - {windowsOptions: {hostProcess: true}}
    - {runAsUser: 1, runAsGroup: 1, fsGroup: 1, supplementalGroups: [1], fsGroupChangePolicy: Always, supplementalGroupsPolicy: Merge, seLinuxChangePolicy: Recursive}
    - {seLinuxOptions: {}, seccompProfile: {type: Unconfined}, appArmorProfile: {type: RuntimeDefault}}
    - {sysctls: [{name: net.ipv4.ip_forward, value: "1"}, {name: kernel.shm_rmid_forced, value: "1"}]}
  - /spec/dnsPolicy: [None]
    /spec/dnsConfig:
    - {nameservers: [1.1.1.1]}
    - {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3, 1.1.1.4]}
    - {nameservers: [01.1.1.1], searches: [., _a.b, a.]}
  - /spec/nodeName: [node]
    /spec/schedulingGates: [[{name: a}]]
  - /spec/serviceAccount: [default, b]
    /spec/serviceAccountName: [default]
    /spec/automountServiceAccountToken: [false]
  - /spec/containers/0/image: [nginx, "nginx:latest", "nginx@sha256:0123456789012345678901234567890123456789012345678901234567890123", "host:5000/a", "A:latest", " a "]
  - /metadata/name: [a.b]
  - /spec/hostAliases: [[{ip: 10.0.0.1, hostnames: [a]}], [{ip: 010.0.0.1}], [{ip: "::ffff:10.0.0.1"}]]
  - /spec/nodeSelector: [{beta.kubernetes.io/arch: a}, {failure-domain.beta.kubernetes.io/zone: a}, {node-role.kubernetes.io/master: a}]
  - /metadata/annotations:
    - {seccomp.security.alpha.kubernetes.io/pod: runtime/default}
    - {seccomp.security.alpha.kubernetes.io/pod: b}
    - {container.seccomp.security.alpha.kubernetes.io/a: localhost/../a}
    - {container.seccomp.security.alpha.kubernetes.io/a: localhost/a}
    - {container.apparmor.security.beta.kubernetes.io/a: runtime/default}
    - {container.apparmor.security.beta.kubernetes.io/a: localhost/a}
    - {container.apparmor.security.beta.kubernetes.io/a: b}
    - {container.apparmor.security.beta.kubernetes.io/b: unconfined}
    - {controller.kubernetes.io/pod-deletion-cost: "+1"}
    - {controller.kubernetes.io/pod-deletion-cost: "-1"}
    - {kubernetes.io/config.mirror: a}
    - {scheduler.alpha.kubernetes.io/critical-pod: ""}
    - {scheduler.alpha.kubernetes.io/tolerations: b}
    /spec/securityContext: [{seccompProfile: {type: Unconfined}, appArmorProfile: {type: Unconfined}}]
    /spec/containers/0/securityContext: [{seccompProfile: {type: RuntimeDefault}, appArmorProfile: {type: RuntimeDefault}}]
  - /status/podIPs: [[{ip: 10.244.0.5}, {ip: "fd00::1"}], [{ip: 10.244.0.5}, {ip: 10.244.0.6}], [{ip: 10.244.0.7}], [{ip: 010.244.0.5}]]
    /status/podIP: ["", 10.244.0.6]
  - /status/hostIPs: [[{ip: 10.0.0.1}, {ip: "fd00::1"}], [{ip: 10.0.0.1}, {ip: 10.0.0.2}], [{ip: 10.0.0.3}]]
    /status/hostIP: ["", 10.0.0.2]

Pod/container:
  only: [/spec/containers, /spec/initContainers]
  object:
    spec:
      automountServiceAccountToken: false
      resourceClaims: [{name: c, resourceClaimName: c}]
      volumes: [{name: v}, {name: d, persistentVolumeClaim: {claimName: d}}]
      initContainers:
      - {name: init, image: "nginx:1"}
      - {name: sidecar, image: "nginx:1", restartPolicy: Always, startupProbe: {exec: {command: [a]}}}
      containers:
      - name: a
        image: "nginx:1"
        ports: [{name: web, containerPort: 80, hostPort: 80}]
        env:
        - {name: A, value: a}
        - {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
        - {name: D, valueFrom: {secretKeyRef: {name: a, key: a}}}
        - {name: E, valueFrom: {configMapKeyRef: {name: a, key: a}}}
        envFrom: [{configMapRef: {name: a}}, {secretRef: {name: a}}]
        resources: {limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 1}, claims: [{name: c}]}
        volumeMounts: [{name: v, mountPath: /v}]
        volumeDevices: [{name: d, devicePath: /d}]
        livenessProbe: {httpGet: {port: web, httpHeaders: [{name: a, value: a}]}}
        readinessProbe: {tcpSocket: {port: 80}}
        startupProbe: {grpc: {port: 80}}
        lifecycle: {postStart: {httpGet: {port: 80}}, preStop: {sleep: {seconds: 1}}}
        securityContext: {seccompProfile: {type: Localhost, localhostProfile: a}, appArmorProfile: {type: Localhost, localhostProfile: a}}
  related:
  - /spec/containers/0/volumeMounts/0/subPath: [a]
    /spec/containers/0/volumeMounts/0/subPathExpr: [a]
    /spec/containers/0/volumeMounts/0/readOnly: [true]
    /spec/containers/0/volumeMounts/0/recursiveReadOnly: [Enabled, IfPossible]
    /spec/containers/0/volumeMounts/0/mountPropagation: [Bidirectional, HostToContainer]
    /spec/containers/0/volumeMounts/0/mountPath: [/d]
    /spec/containers/0/volumeMounts/0/name: [d]
    /spec/containers/0/volumeDevices/0/name: [v]
    /spec/containers/0/securityContext/privileged: [true]
  - /spec/containers/0/env/1/valueFrom/fieldRef/fieldPath: [metadata.labels, "metadata.labels['a']", "metadata.annotations['A/b']", "metadata.labels['!']", "spec.nodeName['a']", status.podIPs, spec.host, status.phase]
  - /spec/containers/0/env/2/valueFrom/resourceFieldRef/resource: [requests.memory, limits.hugepages-2Mi, limits.ephemeral-storage]
    /spec/containers/0/env/2/valueFrom/resourceFieldRef/divisor: [1m, 1Mi, 3]
  - /spec/initContainers/0/name: [a]
    /spec/initContainers/0/ports: [[{name: web, containerPort: 80, hostPort: 80}], [{containerPort: 80}, {containerPort: 80, hostPort: 1}]]
    /spec/initContainers/1/ports: [[{name: web, containerPort: 80, hostPort: 80, hostIP: 10.0.0.1}]]
  - /spec/restartPolicy: [Never]
    /spec/containers/0/resizePolicy: [[{resourceName: cpu, restartPolicy: RestartContainer}]]
    /spec/initContainers/0/resizePolicy: [[{resourceName: cpu, restartPolicy: RestartContainer}]]
  - /spec/containers/0/resources: [{limits: {hugepages-2Mi: 2Mi}}, {limits: {hugepages-2Mi: 2Mi, cpu: 1}}, {limits: {example.com/gpu: 2}, requests: {example.com/gpu: 1}}]

Pod/volumes:
  only: [/spec/volumes]
  scope: volumes
  object:
    spec:
      automountServiceAccountToken: false
      containers: [{name: a, image: "nginx:1", volumeMounts: [{name: v, mountPath: /v}]}]
      volumes: [{name: v}]
  related:
  - /spec/volumes/0/projected:
    - {sources: [{secret: {name: a, items: [{key: a, path: a}]}}, {configMap: {name: a, items: [{key: a, path: a}]}}]}
    - {sources: [{serviceAccountToken: {path: a}}, {downwardAPI: {items: [{path: a/b, fieldRef: {fieldPath: metadata.name}}]}}]}
    - {sources: [{secret: {name: a}, configMap: {name: a}}]}
  - /spec/volumes/0/iscsi:
    - {targetPortal: a, lun: 256, iqn: "iqn.2015-02.example.com:a", initiatorName: eui.0123456789abcdef, chapAuthSession: true}
    - {targetPortal: a, lun: 0, iqn: iqn.a, initiatorName: naa.a}
  - /spec/volumes/0/fc: [{wwids: [a]}, {targetWWNs: [a], lun: 256}, {targetWWNs: [a], wwids: [a]}]
  - /spec/volumes/0/azureDisk: [{diskName: a, diskURI: "https://a"}, {diskName: a, diskURI: /subscriptions/a, kind: Managed}, {diskName: a, diskURI: "https://a", kind: Managed}]
  - /spec/volumes/0/flocker: [{datasetName: a, datasetUUID: a}]
  - /spec/volumes/0/flexVolume: [{driver: a, options: {kubernetes.io/a: a}}]
  - /spec/volumes/0/quobyte: [{registry: "a:1,b:2", volume: a}]

Pod/projections:
  only: [/spec/volumes/0/downwardAPI, /spec/volumes/1/projected, /spec/volumes/2/ephemeral]
  object:
    spec:
      automountServiceAccountToken: false
      containers: [{name: a, image: "nginx:1"}]
      volumes:
      - name: d
        downwardAPI:
          items:
          - {path: a, fieldRef: {fieldPath: metadata.labels}}
          - {path: c, resourceFieldRef: {containerName: a, resource: limits.memory}}
      - name: p
        projected:
          sources:
          - secret: {name: a, items: [{key: a, path: a}]}
          - configMap: {name: a, items: [{key: a, path: c}]}
          - serviceAccountToken: {path: d}
      - name: e
        ephemeral: {volumeClaimTemplate: {metadata: {}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}

Pod/scheduling:
  only: [/spec/affinity, /spec/tolerations, /spec/topologySpreadConstraints, /spec/nodeSelector, /spec/schedulingGates, /spec/activeDeadlineSeconds]
  object:
    metadata: {labels: {app: a, b: c}}
    spec:
      containers: [{name: a, image: "nginx:1"}]
      activeDeadlineSeconds: 100
      nodeSelector: {a: a}
      tolerations: [{key: a, operator: Equal, value: a, effect: NoExecute, tolerationSeconds: 5}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: a}}}]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: a, operator: In, values: [a]}]
              matchFields: [{key: metadata.name, operator: In, values: [a]}]
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}}]
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: In, values: [a]}]}}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {app: a}}}}
  related:
  - /spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/matchLabelKeys: [[app], [b], [absent]]
    /spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/mismatchLabelKeys: [[app], [b]]
    /spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/labelSelector: [null]
  - /spec/topologySpreadConstraints/0/matchLabelKeys: [[app], [b, absent]]
    /spec/topologySpreadConstraints/0/labelSelector: [null]
    /spec/topologySpreadConstraints/0/minDomains: [2]
    /spec/topologySpreadConstraints/0/whenUnsatisfiable: [ScheduleAnyway]
    /spec/topologySpreadConstraints/0/topologyKey: [beta.kubernetes.io/os]

Pod/gated:
  only: [/spec/affinity, /spec/nodeSelector, /spec/schedulingGates, /spec/nodeName]
  object:
    spec:
      containers: [{name: a, image: "nginx:1"}]
      schedulingGates: [{name: a}, {name: c}]
      nodeSelector: {a: a}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}
  related:
  - /spec/schedulingGates: [[]]
    /spec/nodeSelector: [{a: a, b: b}, {a: b}]
    /spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/matchExpressions:
    - [{key: a, operator: Exists}, {key: b, operator: Exists}]

Pod/resources:
  only: [/spec/resources, /spec/containers/0/resources, /spec/containers/0/resizePolicy]
  object:
    spec:
      resources: {limits: {cpu: 2, memory: 2Gi}}
      containers: [{name: a, image: "nginx:1", resources: {requests: {cpu: 1}}}]
  subresources: {resize: /spec}
  related:
  - /spec/resources: [{requests: {cpu: 500m}}, {limits: {hugepages-2Mi: 4Mi, cpu: 1}}, {requests: {memory: 1Gi}}]
    /spec/containers/0/resources: [{}, {limits: {hugepages-2Mi: 2Mi, memory: 1Gi}}, {limits: {cpu: 3}}]
    /spec/os: [{name: windows}]

Pod/resize:
  only: [/spec/containers/0/resources, /spec/containers/0/resizePolicy, /spec/containers/0/image, /spec/initContainers/0/resources, /spec/initContainers/1/resources]
  object:
    spec:
      initContainers:
      - {name: init, image: "nginx:1", resources: {limits: {cpu: 1}}}
      - {name: sidecar, image: "nginx:1", restartPolicy: Always, resources: {limits: {cpu: 1}}}
      containers: [{name: a, image: "nginx:1", resources: {limits: {cpu: 1, memory: 1Gi}}}]
  subresources: {resize: /spec}

Pod/ephemeral:
  only: [/spec/ephemeralContainers]
  object:
    spec:
      volumes: [{name: b}]
      containers: [{name: a, image: "nginx:1"}]
  subresources: {ephemeralcontainers: /spec/ephemeralContainers}
  related:
  - /spec/ephemeralContainers:
    - [{name: e, image: i, targetContainerName: a, volumeMounts: [{name: b, mountPath: /b}]}]
    - [{name: e, image: i, volumeMounts: [{name: b, mountPath: /b, subPath: b}]}]
    - [{name: a, image: i}]
    - [{name: e, image: i, imagePullPolicy: b}]
    - [{name: e, image: i, terminationMessagePolicy: b}]
    - [{name: e, image: i, resources: {limits: {cpu: 1}}}]
    - [{name: e, image: i, ports: [{containerPort: 80}]}]

Pod/terminated:
  only: [/status/containerStatuses/0/state, /status/initContainerStatuses/0/state, /status/phase, /status/resourceClaimStatuses]
  object:
    spec:
      restartPolicy: Never
      resourceClaims: [{name: b, resourceClaimTemplateName: b}]
      initContainers: [{name: init, image: "nginx:1"}]
      containers: [{name: a, image: "nginx:1"}]
  status:
    phase: Failed
    resourceClaimStatuses: [{name: b, resourceClaimName: b}]
    initContainerStatuses: [{name: init, state: {terminated: {exitCode: 0}}}]
    containerStatuses: [{name: a, state: {terminated: {exitCode: 1}}}]

PodTemplate/plain:
  object:
    template:
      metadata: {labels: {app: a}}
      spec: {containers: [{name: a, image: "nginx:1"}]}

Binding/plain:
  createOnly: true
  path: /api/v1/namespaces/NAMESPACE/pods/binding-plain/binding
  needs:
    /api/v1/namespaces/NAMESPACE/pods: {metadata: {name: binding-plain}, spec: {containers: [{name: a, image: a}]}}
  object: {target: {kind: Node, name: a}}

Eviction/plain:
  apiVersion: policy/v1
  createOnly: true
  path: /api/v1/namespaces/NAMESPACE/pods/eviction-plain/eviction
  only: [/metadata/name, /deleteOptions/gracePeriodSeconds, /deleteOptions/propagationPolicy, /deleteOptions/orphanDependents]
  needs:
    /api/v1/namespaces/NAMESPACE/pods: {metadata: {name: eviction-plain}, spec: {containers: [{name: a, image: a}]}}
  object: {}
