# Valid objects whose fields are changed one by one; the table next to this file has upstream's responses.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}, annotations: {a/b: c}}
spec:
  replicas: 2
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 100
  minReadySeconds: 1
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}, matchExpressions: [{key: app, operator: In, values: [web]}]}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: default
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 5
      nodeSelector: {a: b}
      hostname: h
      subdomain: s
      dnsPolicy: ClusterFirst
      dnsConfig: {nameservers: [1.2.3.4], searches: [a.b], options: [{name: ndots, value: "2"}]}
      hostAliases: [{ip: 1.2.3.4, hostnames: [a.b]}]
      tolerations: [{key: a, operator: Equal, value: b, effect: NoExecute, tolerationSeconds: 5}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}, minDomains: 2, nodeAffinityPolicy: Honor, nodeTaintsPolicy: Ignore, matchLabelKeys: [pod-template-hash]}]
      affinity:
        nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: [b]}]}]}, preferredDuringSchedulingIgnoredDuringExecution: [{weight: 5, preference: {matchExpressions: [{key: a, operator: Exists}]}}]}
        podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {a: b}}}]}
        podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 5, podAffinityTerm: {topologyKey: zone, namespaces: [a], labelSelector: {matchLabels: {a: b}}}}]}
      securityContext: {runAsUser: 1000, runAsGroup: 5, fsGroup: 5, fsGroupChangePolicy: Always, supplementalGroups: [5], runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}, sysctls: [{name: net.core.somaxconn, value: "1"}]}
      initContainers: [{name: i, image: busybox, restartPolicy: Always}]
      imagePullSecrets: [{name: a}]
      containers:
      - name: a
        image: nginx
        imagePullPolicy: IfNotPresent
        command: [a]
        workingDir: /a
        env: [{name: A, value: b}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: C, valueFrom: {configMapKeyRef: {name: a, key: b}}}, {name: D, valueFrom: {resourceFieldRef: {resource: limits.cpu, containerName: a, divisor: "1"}}}, {name: E, valueFrom: {secretKeyRef: {name: a, key: b}}}]
        envFrom: [{prefix: P, secretRef: {name: a}}, {configMapRef: {name: a}}]
        ports: [{name: http, containerPort: 80, protocol: TCP, hostPort: 8080, hostIP: 1.2.3.4}]
        resources: {requests: {cpu: 100m, memory: 10Mi}, limits: {cpu: "1", memory: 100Mi, example.com/gpu: 1}}
        volumeMounts: [{name: v, mountPath: /v, subPath: a, readOnly: true, mountPropagation: None}]
        livenessProbe: {httpGet: {path: /, port: http, scheme: HTTP, httpHeaders: [{name: A, value: b}]}, periodSeconds: 5, timeoutSeconds: 1, successThreshold: 1, failureThreshold: 3, initialDelaySeconds: 1, terminationGracePeriodSeconds: 5}
        readinessProbe: {tcpSocket: {port: 80}}
        startupProbe: {exec: {command: [a]}}
        lifecycle: {preStop: {sleep: {seconds: 3}}, postStart: {exec: {command: [a]}}}
        securityContext: {privileged: false, runAsUser: 5, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {add: [NET_ADMIN], drop: [ALL]}}
        terminationMessagePolicy: File
        terminationMessagePath: /dev/t
      volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 1Gi}}, {name: c, configMap: {name: a, defaultMode: 420, items: [{key: a, path: b, mode: 256}], optional: true}}, {name: s, secret: {secretName: a, items: [{key: a, path: b}]}}, {name: h, hostPath: {path: /a, type: Directory}}, {name: p, projected: {sources: [{serviceAccountToken: {path: t, expirationSeconds: 700, audience: a}}, {downwardAPI: {items: [{path: l, fieldRef: {fieldPath: metadata.labels}}]}}, {configMap: {name: a, items: [{key: a, path: b}]}}]}}, {name: q, persistentVolumeClaim: {claimName: a}}, {name: e, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], storageClassName: a, volumeMode: Filesystem, resources: {requests: {storage: 1Gi}}}}}}, {name: d, downwardAPI: {items: [{path: l, resourceFieldRef: {containerName: a, resource: limits.cpu}}]}}, {name: nf, nfs: {server: a, path: /a}}, {name: k, csi: {driver: a.b}}]
---
apiVersion: v1
kind: Pod
metadata: {name: plain}
spec:
  restartPolicy: OnFailure
  activeDeadlineSeconds: 5
  readinessGates: [{conditionType: a/b}]
  schedulingGates: [{name: a/b}]
  containers: [{name: a, image: b, volumeDevices: [{name: q, devicePath: /dev/a}], resources: {limits: {cpu: "1"}}}, {name: b, image: b, livenessProbe: {grpc: {port: 5}}}]
  volumes: [{name: q, persistentVolumeClaim: {claimName: a}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {a: b}, ports: [{name: http, port: 80, targetPort: http, protocol: TCP, appProtocol: http}, {name: b, port: 81}], sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 100}}, externalTrafficPolicy: Cluster, internalTrafficPolicy: Cluster, loadBalancerSourceRanges: [1.2.3.0/24], externalIPs: [1.2.3.4], ipFamilyPolicy: SingleStack, ipFamilies: [IPv4], allocateLoadBalancerNodePorts: false, trafficDistribution: PreferClose, publishNotReadyAddresses: true, loadBalancerClass: a/b}
---
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: ExternalName, externalName: a.b}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: c}
spec: {schedule: "*/5 * * * *", timeZone: Etc/UTC, startingDeadlineSeconds: 10, concurrencyPolicy: Forbid, suspend: true, successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 1, jobTemplate: {spec: {parallelism: 2, completions: 4, completionMode: Indexed, backoffLimitPerIndex: 1, maxFailedIndexes: 1, activeDeadlineSeconds: 10, ttlSecondsAfterFinished: 1, podReplacementPolicy: Failed, podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {containerName: a, operator: In, values: [1]}}, {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}]}, successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 1}]}, template: {spec: {restartPolicy: Never, containers: [{name: a, image: b}]}}}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: j}
spec: {completions: 3, parallelism: 2, backoffLimit: 2, managedBy: a/b, template: {spec: {restartPolicy: OnFailure, containers: [{name: a, image: b}]}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: h}
spec: {minReplicas: 1, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}, {type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: "5"}}}, {type: Object, object: {metric: {name: a}, describedObject: {kind: Service, name: a, apiVersion: v1}, target: {type: Value, value: "5"}}}, {type: External, external: {metric: {name: a, selector: {matchLabels: {a: b}}}, target: {type: Value, value: "5"}}}, {type: ContainerResource, containerResource: {name: cpu, container: a, target: {type: Utilization, averageUtilization: 50}}}], behavior: {scaleDown: {stabilizationWindowSeconds: 10, selectPolicy: Max, policies: [{type: Pods, value: 1, periodSeconds: 10}]}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: i}
spec: {ingressClassName: k, defaultBackend: {service: {name: a, port: {number: 80}}}, tls: [{hosts: [a.b], secretName: s}], rules: [{host: "*.a.b", http: {paths: [{path: /a, pathType: Prefix, backend: {service: {name: a, port: {name: http}}}}, {path: /b, pathType: Exact, backend: {resource: {apiGroup: a.b, kind: C, name: d}}}]}}]}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: k}
spec: {controller: a.b/c, parameters: {apiGroup: a.b, kind: C, name: d, namespace: e, scope: Namespace}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: np}
spec: {podSelector: {matchLabels: {a: b}}, policyTypes: [Ingress, Egress], ingress: [{from: [{podSelector: {}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{protocol: TCP, port: 80, endPort: 90}]}], egress: [{to: [], ports: [{port: dns}]}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: s}
spec: {serviceName: a, replicas: 2, podManagementPolicy: Parallel, ordinals: {start: 1}, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}, minReadySeconds: 1, revisionHistoryLimit: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: b, volumeMounts: [{name: d, mountPath: /d}]}]}}, volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], storageClassName: a, volumeMode: Filesystem, resources: {requests: {storage: 1Gi}}}}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: d}
spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}, minReadySeconds: 1, revisionHistoryLimit: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: b}]}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: p}
spec: {maxUnavailable: 10%, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {a: b}}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: l}
spec: {limits: [{type: Container, default: {cpu: "2"}, defaultRequest: {cpu: "1"}, min: {cpu: 500m}, max: {cpu: "4"}, maxLimitRequestRatio: {cpu: "3"}}, {type: PersistentVolumeClaim, min: {storage: 1Gi}}]}
