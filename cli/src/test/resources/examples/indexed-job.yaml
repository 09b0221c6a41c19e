apiVersion: batch/v1
kind: Job
metadata: {name: indexed-job}
spec:
  completions: 5
  parallelism: 3
  completionMode: Indexed
  backoffLimitPerIndex: 1
  maxFailedIndexes: 5
  podFailurePolicy:
    rules:
      - {action: FailIndex, onExitCodes: {containerName: worker, operator: In, values: [42]}}
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
  template:
    spec:
      restartPolicy: Never
      initContainers:
        - name: input
          image: bash
          command: [bash, -c, "items=(foo bar baz qux xyz); echo ${items[$JOB_COMPLETION_INDEX]} > /input/data.txt"]
          volumeMounts: [{mountPath: /input, name: input}]
      containers:
        - name: worker
          image: busybox
          command: [rev, /input/data.txt]
          volumeMounts: [{mountPath: /input, name: input}]
      volumes: [{name: input, emptyDir: {}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: early-success}
spec:
  parallelism: 10
  completions: 10
  completionMode: Indexed
  successPolicy: {rules: [{succeededIndexes: "0,2-3", succeededCount: 1}]}
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: python, command: [python3, -c, pass]}]}
--- # promised
- apiVersion: batch/v1
  kind: Job
  metadata: {name: indexed-job}
  status: {succeeded: 5, completedIndexes: 0-4, conditions: [{type: Complete, status: "True"}]}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: early-success}
  status: {conditions: [{type: SuccessCriteriaMet, status: "True", reason: SuccessPolicy}, {type: Complete}]}
