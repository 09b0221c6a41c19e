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
- area: Custom resources
  difference: Numbers must fit the formats `int32` and `float`, and the bounds of an integer must be integers. A CRD gets a warning for an unknown format of a number.
  reason: Version skew. The libraries of Kubernetes 1.36 do this, and 1.34 ignores the formats of numbers.
  cases: ^crd (value \w+|ratcheting) (int32|float|fractionalBounds) |^crd definition integer format
  values: .
- area: Custom resources
  difference: The message for a violated CEL rule shows the value instead of its type.
  reason: Version skew. Kubernetes 1.36 shows the value.
  cases: ^crd ratcheting
  values: '^warnings.*(failed rule|Duplicate value)'
- area: Custom resources
  difference: A CRD is rejected if `items` is an empty list or not a schema, or if the default of an int-or-string field has another type.
  reason: Upstream is worse. It silently drops such `items`, and accepts a default that no object can have.
  cases: ^crd definition (\w+ items (\[\]|true)$|intOrString default)
  values: .
- area: Custom resources
  difference: An empty list or map in a CRD's schema is ignored even if its keyword is not allowed there.
  reason: Upstream is worse. It rejects such a value in a few places, although it never stores one.
  cases: '^crd definition (\w+ dependencies \{\}|(rootWithStatus|metadata) (enum|required|allOf|definitions|patternProperties|x-kubernetes-list-map-keys|x-kubernetes-validations) (\[\]|\{\}))$'
  values: .
- area: Custom resources
  difference: Server-side apply accepts a list of type `set` whose items are atomic objects.
  reason: Upstream is worse. It accepts the CRD and then returns 500.
  cases: ^crd value apply setOfObjects
  values: .
- area: API requests
  difference: The 422 for a JSON Patch that cannot be applied has a cause that names the failed operation.
  reason: Upstream is worse. It gives no reason.
  cases: ^crd patch json
  values: '^causes\.: '
- area: API requests
  difference: A YAML body cannot have tabs between its tokens, unless it is JSON. kubectl sends JSON.
  reason: The YAML library does not allow them.
  cases: '^crd patch apply configmap\S* apiVersion: v1'
  values: .
