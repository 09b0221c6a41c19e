apiVersion: batch/v1
kind: Job
metadata: {name: done, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {completions: 3, parallelism: 2, selector: {matchLabels: {a: b}}, template: {spec: {containers: [{name: c, image: busybox:1.36}]}}}
status: {startTime: '2026-01-01T00:00:00Z', completionTime: '2026-01-01T00:01:30Z', succeeded: 3, conditions: [{type: Complete, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: running}
spec: {parallelism: 4, template: {spec: {containers: [{name: c, image: i}]}}}
status: {startTime: '2026-01-01T23:59:00Z', succeeded: 1, conditions: [{type: Complete, status: 'False'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: waiting}
spec: {parallelism: 1}
status: {conditions: [{type: Suspended, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: going, deletionTimestamp: '2026-01-01T00:00:00Z'}
status: {conditions: [{type: FailureTarget, status: 'True'}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {schedule: '0 3 * * *', timeZone: Europe/Berlin, suspend: true, jobTemplate: {spec: {template: {spec: {containers: [{name: c, image: i}]}}}}}
status: {active: [{name: a}, {name: b}], lastScheduleTime: '2026-01-01T21:00:00Z'}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: never}
spec: {schedule: '@daily', suspend: false}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec: {replicas: 3, template: {spec: {containers: [{name: c, image: postgres:16}]}}}
status: {replicas: 3, readyReplicas: 1}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: logs}
spec: {selector: {matchLabels: {a: b}}, template: {spec: {nodeSelector: {disk: ssd, zone: a}, containers: [{name: c, image: i}]}}}
status: {desiredNumberScheduled: 4, currentNumberScheduled: 3, numberReady: 2, updatedNumberScheduled: 1}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {kind: Deployment, name: web, apiVersion: apps/v1}
  minReplicas: 2
  maxReplicas: 9
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  - {type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: 1k}}}
  - {type: External, external: {metric: {name: queue}, target: {type: Value, value: '30'}}}
status: {currentReplicas: 3, currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 35}}}]}
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: old}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: x}, maxReplicas: 3, targetCPUUtilizationPercentage: 50}
