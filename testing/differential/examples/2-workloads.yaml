Deployment/rolling:
  apiVersion: apps/v1
  object:
    spec:
      selector: &selector {matchLabels: {app: a}}
      strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      template: &template
        metadata: {labels: {app: a}}
        spec: {containers: [{name: a, image: "nginx:1"}]}
  status: {replicas: 2, readyReplicas: 2, availableReplicas: 1, updatedReplicas: 1, collisionCount: 1, conditions: [{type: Available, status: "True"}]}
  subresources: {scale: /spec}
  related:
  - /spec/minReadySeconds: [5]
    /spec/progressDeadlineSeconds: [5]
  - /metadata/name: [a.b]

ReplicaSet/plain:
  apiVersion: apps/v1
  only: &outer [/metadata/name, /metadata/labels, /metadata/annotations, /status, /spec/replicas, /spec/minReadySeconds, /spec/selector, /spec/template/metadata/labels, /spec/template/spec/restartPolicy, /spec/template/spec/activeDeadlineSeconds]
  object: {spec: {selector: *selector, template: *template}}
  status: &replicaStatus {replicas: 2, readyReplicas: 1, conditions: [{type: ReplicaFailure, status: "True"}]}
  subresources: {scale: /spec}

ReplicationController/plain:
  only: *outer
  object: {spec: {selector: {app: a}, template: *template}}
  status: *replicaStatus
  subresources: {scale: /spec}

StatefulSet/plain:
  apiVersion: apps/v1
  object:
    spec:
      selector: *selector
      template: *template
      serviceName: a
      updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
      volumeClaimTemplates: [{metadata: {name: v}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  status: {replicas: 2, readyReplicas: 1, collisionCount: 1}
  subresources: {scale: /spec}
  related:
  - /spec/template/spec/containers/0/volumeMounts: [[{name: v, mountPath: /v}]]
    /spec/template/spec/volumes: [[{name: v}]]
  - /metadata/name: [a.b]

DaemonSet/plain:
  apiVersion: apps/v1
  object:
    spec:
      selector: *selector
      template: *template
      updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  status: {currentNumberScheduled: 1, collisionCount: 1}
  related:
  - /metadata/name: [a.b]

ControllerRevision/plain:
  apiVersion: apps/v1
  object: {revision: 1, data: {a: 2}}

Job/plain:
  apiVersion: batch/v1
  object:
    spec:
      template: &jobTemplate
        spec: {restartPolicy: Never, containers: [{name: a, image: "nginx:1"}]}
  status: {active: 1, succeeded: 1, failed: 1, startTime: "2020-01-01T00:00:00Z"}
  related:
  - /spec/manualSelector: [true]
    /spec/selector: [{matchLabels: {app: a}}]
    /spec/template/metadata/labels: [{app: a}, {job-name: b}]
  - /metadata/name: [a.b]
  - /status/conditions:
    - [{type: Complete, status: "True"}]
    - [{type: Failed, status: "True"}]
    - [{type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True"}]
    - [{type: FailureTarget, status: "True"}, {type: Failed, status: "True"}]
    - [{type: FailureTarget, status: "True"}, {type: SuccessCriteriaMet, status: "True"}]
    - [{type: Failed, status: "True"}, {type: Complete, status: "True"}]
    /status/completionTime: ["2020-01-02T00:00:00Z", "2019-01-01T00:00:00Z"]
    /status/startTime: [null]
    /status/active: [0]
    /status/ready: [2]
    /status/terminating: [1]
    /status/uncountedTerminatedPods: [{succeeded: [a]}, {succeeded: [a], failed: [a]}]

Job/indexed:
  apiVersion: batch/v1
  only: [/spec/completions, /spec/parallelism, /spec/completionMode, /spec/backoffLimit, /spec/backoffLimitPerIndex, /spec/maxFailedIndexes, /spec/podFailurePolicy, /spec/podReplacementPolicy, /spec/template/spec/restartPolicy, /status/completedIndexes, /status/failedIndexes, /metadata/name]
  object:
    spec:
      template: *jobTemplate
      completionMode: Indexed
      completions: 3
      parallelism: 3
      backoffLimitPerIndex: 1
      maxFailedIndexes: 2
      podFailurePolicy:
        rules:
        - {action: FailIndex, onExitCodes: {operator: In, values: [1, 2]}}
        - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
  status: {completedIndexes: "0"}
  related:
  - /spec/completions: [4, 200000]
    /spec/parallelism: [4, 200000]
    /spec/maxFailedIndexes: [null]
  - /metadata/name: [a.b]
  - /status/completedIndexes: ["0-2", "0,0", "3"]
    /status/failedIndexes: ["1", "1-5"]

Job/success-policy:
  apiVersion: batch/v1
  only: [/spec/successPolicy]
  object:
    spec: {template: *jobTemplate, completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 1}]}}
  related:
  - /spec/successPolicy/rules/0/succeededIndexes: ["1,0", "2-1", "0,3", "0-1-2"]

Job/suspended:
  apiVersion: batch/v1
  only: [/spec/suspend, /spec/template/metadata/labels, /spec/template/metadata/annotations, /spec/template/spec/nodeSelector, /spec/template/spec/tolerations, /spec/template/spec/schedulingGates, /spec/template/spec/affinity, /spec/template/spec/containers/0/resources, /status/startTime]
  object: {spec: {suspend: true, template: *jobTemplate}}
  status: {ready: 0}

CronJob/plain:
  apiVersion: batch/v1
  object:
    spec:
      schedule: "0 * * * *"
      jobTemplate: {spec: {template: *jobTemplate}}
  status: {lastScheduleTime: "2020-01-01T00:00:00Z"}
  related:
  - /spec/schedule: ["TZ=UTC 0 * * * *", "@hourly", "0 * * * * *"]
    /spec/timeZone: [Europe/Oslo, Local, europe/oslo]
  - /metadata/name: [a.b]

HorizontalPodAutoscaler/v2:
  apiVersion: autoscaling/v2
  object:
    spec:
      scaleTargetRef: &target {apiVersion: apps/v1, kind: Deployment, name: a}
      maxReplicas: 3
      metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
      - {type: ContainerResource, containerResource: {name: cpu, container: a, target: {type: AverageValue, averageValue: 1}}}
      - {type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 1}}}
      - {type: Object, object: {describedObject: *target, metric: {name: a}, target: {type: Value, value: 1}}}
      - {type: External, external: {metric: {name: a}, target: {type: Value, value: 1}}}
      behavior: {scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 10}]}}
  status: {currentReplicas: 1, desiredReplicas: 2}

HorizontalPodAutoscaler/v1:
  apiVersion: autoscaling/v1
  object: {spec: {scaleTargetRef: *target, maxReplicas: 3}}
  status: {currentReplicas: 1, desiredReplicas: 2}

PodDisruptionBudget/plain:
  apiVersion: policy/v1
  object: {spec: {minAvailable: 1, selector: *selector}}
  status:
    disruptionsAllowed: 1
    conditions: [{type: DisruptionAllowed, status: "True", reason: SufficientPods, message: a, lastTransitionTime: "2020-01-01T00:00:00Z"}]

PodDisruptionBudget/maximum:
  apiVersion: policy/v1
  only: [/spec/maxUnavailable]
  object: {spec: {maxUnavailable: 1}}
