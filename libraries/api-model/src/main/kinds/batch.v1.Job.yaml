group: batch
version: v1
kind: Job
plural: jobs
singular: job
categories: [all]
scope: Namespaced
storage: jobs
strategy: JobStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Status, computed: jobStatus, description: State of the job in one word}
- {name: Completions, computed: jobCompletions, description: Pods that succeeded of those needed}
- {name: Duration, computed: jobDuration, description: Time that the job took or has been running}
- {name: Age, computed: age, description: Time since creation}
- {name: Containers, priority: 1, computed: containerNames, description: Names of the containers}
- {name: Images, priority: 1, computed: containerImages, description: Images of the containers}
- {name: Selector, priority: 1, computed: labelSelector, description: Labels of the pods}
selectableFields:
- {label: status.successful, paths: [status.succeeded], otherwise: "0"}
types:
  JobSpec:
    enums: {completionMode: [Indexed, NonIndexed], podReplacementPolicy: [Failed, TerminatingOrFailed]}
  JobStatus:
    lists:
      conditions: {type: atomic, merge: type}
  PodFailurePolicy:
    lists:
      rules: atomic
  SuccessPolicy:
    lists:
      rules: atomic
  UncountedTerminatedPods:
    lists:
      failed: set
      succeeded: set
  PodFailurePolicyRule:
    lists:
      onPodConditions: atomic
    enums: {action: [Count, FailIndex, FailJob, Ignore]}
  PodFailurePolicyOnExitCodesRequirement:
    lists:
      values: set
    enums: {operator: [In, NotIn]}
  PodFailurePolicyOnPodConditionsPattern:
    defaults: {status: "True"}
