# The differences from upstream that the suite accepts. docs/reference/known-differences.md is generated from this file.
#
#   area:       a heading of that page
#   difference: what a user sees, in one or two sentences
#   reason:     version skew with its KEP, or why upstream's behavior is worse
#   cases:      a regular expression that is found in the name of each affected case
#   values:     a regular expression that is found in "PATH: upstream VALUE, Kaptan VALUE"
- area: Scheduler and controllers
  difference: The scheduler's message for a Pod without ResourceClaims does not say `no new claims to deallocate`, and always has the result of preemption.
  reason: Upstream's DRA plugin adds that text to every such Pod. If another plugin rejected the Pod first, its internal error `not found` replaces the result of preemption.
  cases: ^scenario
  values: 'PodScheduled\.message: upstream (.*\. )(no new claims to deallocate, (.*), Kaptan \1\3|not found", Kaptan \1preemption: .*)$'
- area: Scheduler and controllers
  difference: A CronJob that misses its `startingDeadlineSeconds` gets a `MissSchedule` event.
  reason: Upstream has this event, but looks for runs only within the deadline, and so skips the run silently.
  cases: "^scenario cronjob: skips a run"
  values: "Warning MissSchedule: .*: upstream <absent>"
- area: Scheduler and controllers
  difference: The `UnmanagedPods` event of a PodDisruptionBudget does not repeat the selector.
  reason: Upstream prints it as a Go struct, `&LabelSelector{MatchLabels:map[string]string{...`.
  cases: "^scenario disruption: warns about Pods without a controller"
  values: "Warning UnmanagedPods: "
- area: Scheduler and controllers
  difference: With `--kubernetes-version 1.34`, the controller manager's `managedFields` of a Deployment or ReplicaSet list `status.terminatingReplicas`, although the field is dropped.
  reason: Version skew. The controllers are those of the newest release, and write the field (KEP-3973, on by default since 1.35).
  cases: ^scenario
  values: 'f:status\.f:terminatingReplicas: upstream <absent>'
