observe: [job, pod]
scenarios:
  completes and orphans its Pod when deleted:
  - create job work
  - ready pod *
  - succeed pod *
  - delete job work
  fails at the backoff limit:
  - create job work: {spec: {backoffLimit: 1}}
  - fail pod * wait=12s
  - fail pod *
  runs completions one after the other:
  - create job work: {spec: {completions: 2}}
  - succeed pod *
  - succeed pod *
  works off a queue:
  - create job work: {spec: {parallelism: 2}}
  - succeed pod * count=1
  - succeed pod *
  changes its parallelism:
  - create job work: {spec: {completions: 5, parallelism: 0}}
  - patch job work: {spec: {parallelism: 2}}
  - patch job work: {spec: {parallelism: 1}}
  - reap pod *
  has nothing to complete:
  - create job work: {spec: {completions: 0}}
  is suspended and resumed:
  - create job work
  - patch job work: {spec: {suspend: true}}
  - reap pod *
  - patch job work: {spec: {suspend: false}}
  is created suspended:
  - create job work: {spec: {suspend: true}}
  - patch job work: {spec: {suspend: false}}
  exceeds its deadline:
  - create job work
  - patch job work wait=2s: {spec: {activeDeadlineSeconds: 1}}
  - fail pod * phase=Terminating
  stops its other Pods when it fails:
  - create job work: {spec: {parallelism: 2, backoffLimit: 0}}
  - fail pod * count=1
  - fail pod * phase=Terminating
  counts restarts under OnFailure:
  - create job work: {spec: {backoffLimit: 2, template: {spec: {restartPolicy: OnFailure}}}}
  - unready pod *: {containerStatuses: [{name: c, image: "app:1", imageID: "", ready: false, restartCount: 2}]}
  replaces a terminating Pod:
  - create job work
  - delete pod * wait=12s
  replaces a Pod only once it has failed:
  - create job work: {spec: {podReplacementPolicy: Failed}}
  - delete pod *
  - fail pod * phase=Terminating wait=12s
  fails by an exit code:
  - create job work: {spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}}}
  - fail pod *
  ignores a disruption:
  - create job work: {spec: {backoffLimit: 0, podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}}
  - evict pod *
  - fail pod * phase=Terminating wait=12s
  completes its indexes:
  - create indexed work
  - succeed pod work-2-*
  - succeed pod work-0-*
  - succeed pod work-1-*
  fails one index:
  - create indexed work: {spec: {completions: 2, backoffLimitPerIndex: 0}}
  - fail pod work-0-*
  - succeed pod work-1-*
  retries an index:
  - create indexed work: {spec: {completions: 1, backoffLimitPerIndex: 1}}
  - fail pod * wait=12s
  - succeed pod *
  exceeds its failed indexes:
  - create indexed work: {spec: {completions: 2, backoffLimitPerIndex: 0, maxFailedIndexes: 0}}
  - fail pod work-0-*
  - fail pod * phase=Terminating
  fails an index by an exit code:
  - create indexed work: {spec: {completions: 1, backoffLimitPerIndex: 3, podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: NotIn, values: [1]}}]}}}
  - fail pod *
  succeeds by its policy:
  - create indexed work: {spec: {completions: 2, successPolicy: {rules: [{succeededIndexes: "0"}]}}}
  - succeed pod work-0-*
  - fail pod * phase=Terminating
  drops indexes:
  - create indexed work
  - patch job work: {spec: {completions: 2, parallelism: 2}}
  is managed by another controller:
  - create job work: {spec: {managedBy: example.com/queue}}
  is deleted after its time to live:
  - create job work: {spec: {ttlSecondsAfterFinished: 500}}
  - succeed pod *
  - patch job work: {spec: {ttlSecondsAfterFinished: 0}}
  is deleted in the background:
  - create job work
  - delete job work propagationPolicy=Background
  - reap pod *
  is deleted while it runs:
  - create job work
  - delete job work
  a quota refuses its Pod:
  - create quota q: {spec: {hard: {pods: "0"}}}
  - create job work
