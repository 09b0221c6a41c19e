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
- area: API requests
  difference: IP addresses with leading zeros, and IPv4 addresses in IPv6 notation, are rejected in every release.
  reason: Version skew. Kubernetes 1.34 warns about them, and 1.36 rejects them (KEP-4858).
  cases: '^generated .*("0\d+\.\d+\.\d+\.\d+"|\.01"|"::ffff:)'
  values: '^code: upstream 20\d, Kaptan 422|^warnings.*non-standard IP'
- area: API requests
  difference: An invalid Binding target, `resourceVersion` or `runtimeClassName`, and a duplicate node port, get a 4xx response.
  reason: Upstream is worse. It returns 500.
  cases: ^generated .*(Binding/|resourceVersion|runtimeClassName|nodePort)
  values: '^code: upstream 500.*, Kaptan 4'
- area: API requests
  difference: A dry run rejects a node port outside the range, and a create with a `resourceVersion`.
  reason: Upstream is worse. It rejects them only when the request is not a dry run.
  cases: ^generated .*([nN]odePort|create /metadata/resourceVersion)
  values: '^code: upstream 20\d, Kaptan (400|422 \[causes\.spec\.(healthCheckNodePort|ports\[\d\]\.nodePort))'
- area: API requests
  difference: An empty list or map, and the time `0001-01-01T00:00:00Z`, equal an absent field. They are never rejected, owned in `managedFields` or counted as a change.
  reason: Upstream is worse. It does not store such a value, but in a few places distinguishes it from an absent one during the request.
  cases: '^generated .*(=\[\]|/(binaryData|parameters|dependencies|matchLabels|allocatable)=\{\}|caBundle=""|="0001-01-01T00:00:00(\.0+)?Z")$'
  values: .
- area: API requests
  difference: A Pod or template whose `imagePullSecrets` entry has no name keeps its `managedFields`, and the entry is not owned.
  reason: Such an entry has no key, so neither server can merge it.
  cases: ^generated .*/imagePullSecrets(=\[(\{\}|null)|/0/name="")
  values: managedFields
- area: API requests
  difference: "`managedFields` lists only the fields that a request changes, and is absent from reviews and TokenRequests."
  reason: Upstream is worse. It records fields that it ignores or does not store.
  cases: '^generated (\w*Review/|TokenRequest/|Pod/\w+ (resize|ephemeralcontainers) |ValidatingAdmissionPolicy/\w+ status /metadata|HorizontalPodAutoscaler/v1 .*currentCPU|Service/(external-name|.* update .*ExternalName)|PriorityLevelConfiguration/\w+ update /status)'
  values: '^object\.metadata(\.managedFields|: upstream <absent>, Kaptan \{\})'
- area: API requests
  difference: "`metadata.generation` does not grow when an update changes only fields that the server drops."
  reason: Upstream is worse. It counts such an update as a change of a ResourceSlice or EndpointSlice.
  cases: ^generated (ResourceSlice/\w+ update /spec|EndpointSlice/\w+ update .*deprecatedTopology)
  values: '^object\.metadata\.generation: upstream 2, Kaptan 1$'
- area: API requests
  difference: The DRA fields `distinctAttribute` and `shareID` are dropped while their feature is disabled.
  reason: Upstream is worse. It stores them although it ignores them (KEP-5075).
  cases: ^generated ResourceClaim.*/(distinctAttribute|shareID)=
  values: .
- area: API requests
  difference: Metadata is validated in the same way for all kinds and subresources, such as the labels of a Binding, the finalizers in a status update and a changed `generateName`.
  reason: Upstream is worse. It skips these checks for some kinds, and accepts values that it rejects elsewhere.
  cases: ^generated \S+ (create /metadata/labels|status /metadata/(finalizers|generateName)|(update|table) /metadata/generateName)
  values: '^code: upstream 20\d, Kaptan 422 \[causes\.metadata\.|^object\.metadata\.generateName'
- area: API requests
  difference: Metadata without an effect is ignored, namely `selfLink`, the finalizers of a Scale, and the `generateName` of a CRD or APIService.
  reason: Upstream stores `selfLink`, which it no longer uses, and validates the others before it ignores them.
  cases: ^generated (.* /metadata/selfLink|\S+ scale /metadata/finalizers|(APIService|CustomResourceDefinition)/\w+ create /metadata/generateName)
  values: 'selfLink|^code: upstream 422 \[causes\.metadata\.'
- area: API requests
  difference: "A few errors name the field more exactly: a template's `uid`, the name and namespace of a webhook's Service, a StatefulSet's `updateStrategy.type`, and long keys of devices."
  reason: Upstream is worse. It writes `uID`, swaps name and namespace, names the parent field, or shortens the key.
  cases: ^generated .*(/uid=|/service/name|/updateStrategy/type|/attributes=|/capacity=)
  values: '^code: upstream 422 .*, Kaptan 422 '
- area: API requests
  difference: The name of a device attribute or capacity cannot contain several slashes.
  reason: Upstream is worse. It does not validate such a name at all.
  cases: ^generated Resource.*(matchAttribute=|capacity=.*)"/a/\.\./b"
  values: '^code: upstream 20\d, Kaptan 422'
- area: API requests
  difference: The status of a ResourceClaim can be requested as a Table, and the rows of an IPAddress Table have one cell for each column.
  reason: Upstream is worse. It returns 406 for the former, and one cell too many for the latter.
  cases: ^generated (ResourceClaim|IPAddress)/\w+ table
  values: '^code: upstream 406|^object\.rows\[0\]\.cells\[2\]: .*Kaptan <absent>'
- area: API requests
  difference: The status of a ServiceCIDR can be written only through its subresource.
  reason: Upstream is worse. It lets a create or update set the status, unlike for other kinds.
  cases: ^generated ServiceCIDR/\w+ ((create|update) /status|status /spec)
  values: '^object\.(status|metadata\.managedFields)'
- area: API requests
  difference: A new Pod's `qosClass` is always computed.
  reason: Upstream is worse. It keeps the class that the client sent.
  cases: ^generated Pod/\w+ create /status/qosClass
  values: '^object\.status\.qosClass'
- area: API requests
  difference: The client owns the default `pullPolicy` of an image volume.
  reason: Version skew. Image volumes are disabled in Kubernetes 1.34, which sets no default (KEP-4639).
  cases: ^generated Pod.*/image(=\{\}|/reference)
  values: 'managedFields.*\.f:image[.:]'
- area: API requests
  difference: Creating a FlowSchema or PriorityLevelConfiguration with the name of a mandatory one gets 409 instead of 422.
  reason: Both servers reject it. Kaptan restores the mandatory objects instead of validating their spec.
  cases: ^generated (FlowSchema|PriorityLevelConfiguration)/\w+ create /metadata/name
  values: '^code: upstream 422 .*, Kaptan 409'
- area: API requests
  difference: A status update through `autoscaling/v1` does not add the annotation `autoscaling.alpha.kubernetes.io/current-metrics` for the CPU utilization.
  reason: Upstream is worse. It repeats `currentCPUUtilizationPercentage` there, with an invented average value of 0.
  cases: ^generated HorizontalPodAutoscaler/v1 status
  values: current-metrics
- area: API requests
  difference: Some warnings differ. Kaptan warns about `flocker` in a PersistentVolume, an unknown format of an object, an ambiguous range after a space and an AppArmor annotation beside its field, and counts "bytes" where 1.34 counts "characters".
  reason: Version skew in the wording. The additional warnings are the ones that upstream gives for the same value elsewhere.
  cases: ^generated
  values: '^warnings.*(spec\.flocker|unrecognized format|is ambiguous in this context|apparmor\.security\.beta).*upstream <absent>|^warnings.*must be no more than 63 (bytes|characters)'
- area: Authentication, authorization and admission
  difference: A SelfSubjectRulesReview lists RBAC rules only, in its own order, and accepts any namespace name.
  reason: Upstream's order depends on its authorizers, and clients sort the rules.
  cases: ^generated SelfSubjectRulesReview/
  values: ^object\.status\.
- area: Authentication, authorization and admission
  difference: The expiry of a token depends on when it was requested.
  reason: The two servers are called at different times.
  cases: ^generated TokenRequest/.*expirationSeconds=2147483647
  values: expirationTimestamp
- area: Networking
  difference: An update that changes the cluster IP or the IP families of a Service may be rejected for another field. A headless Service without a selector keeps both families.
  reason: Kaptan has only IPv4, so the order of the dual-stack checks has no effect on any address.
  cases: ^generated Service/\S+ (update|table) /spec/(clusterIP|ipFamil)
  values: '^code: upstream 422 \[causes\.spec\.(ipFamil|clusterIPs).*, Kaptan (422|200)|^object\.spec\.ipFamilies'
- area: API requests
  difference: "Some meaningless values are handled differently: `reclaimPolicy: \"\"` is rejected, a LimitRange with a negative minimum and a malformed `fieldRef` in a policy's status are accepted, a RuntimeClass overhead is rounded up to a thousandth, and a null list in `extra` becomes empty."
  reason: None of these values has an effect on either server.
  cases: '^generated .*(/reclaimPolicy=""|/min=\{"cpu":"-1"\}|/expressionWarnings/0/fieldRef="/a/\.\./b"|/overhead/podFixed=\{"\w+":"0\.0001"\}|/extra=\{"b":null\})$'
  values: .
- area: API requests
  difference: The Table of Endpoints shows `<none>` if no address is ready.
  reason: Upstream is worse. It shows an empty cell if there are other addresses.
  cases: ^generated Endpoints/\w+ table /subsets/0/addresses=absent
  values: '^object\.rows\[0\]\.cells\[1\]'
