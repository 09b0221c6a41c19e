# The differences from upstream that the suite accepts. docs/reference/known-differences.md is generated from this file.
#
#   area:       a heading of that page
#   difference: what a user sees, in one or two sentences
#   reason:     version skew with its KEP, or why Kaptan does not follow. That its response is better is no reason.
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
  difference: The bounds of an integer must be integers, an error about the type of a number may name its format, and a CRD gets a warning for an unknown format of a number.
  reason: Version skew. The libraries of Kubernetes 1.36 do this, and 1.34 ignores the formats of numbers.
  cases: '^crd (value \w+|ratcheting) (fractionalBounds |(int32|int64|float|double) .*(true|\{.*\})$)|^crd definition integer format'
  values: .
- area: Custom resources
  difference: An empty list or map in a CRD's schema is ignored even if its keyword is not allowed there.
  reason: Upstream rejects such a value in a few places, although it never stores one. Kaptan drops such a value when it decodes the request.
  cases: '^crd definition (\w+ dependencies \{\}|(rootWithStatus|metadata) (enum|required|allOf|definitions|patternProperties|x-kubernetes-list-map-keys|x-kubernetes-validations) (\[\]|\{\}))$'
  values: .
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
  difference: An empty list or map, and the time `0001-01-01T00:00:00Z`, equal an absent field. They are never rejected, owned in `managedFields` or counted as a change.
  reason: Upstream does not store such a value, but in a few places distinguishes it from an absent one during the request. Kaptan drops such a value when it decodes the request.
  cases: '^generated .*(=\[\]|/(binaryData|parameters|dependencies|matchLabels|allocatable)=\{\}|caBundle=""|="0001-01-01T00:00:00(\.0+)?Z")$'
  values: .
- area: API requests
  difference: An object whose `imagePullSecrets` or `secrets` entry has no name keeps its `managedFields`, and the entry is not owned.
  reason: Such an entry has no key, so neither server can merge it.
  cases: ^generated .*/(imagePullSecrets|secrets)(=\[(\{\}|null)|/0/name="")
  values: managedFields
- area: API requests
  difference: "`managedFields` lists only the fields that a request changes, and is absent from reviews and TokenRequests."
  reason: Upstream also records fields that it ignores or does not store. No stored value depends on them.
  cases: '^generated (\w*Review/|TokenRequest/|Pod/\w+ (resize|ephemeralcontainers) |ValidatingAdmissionPolicy/\w+ status /metadata|HorizontalPodAutoscaler/v1 .*currentCPU|Service/(external-name|.* update .*ExternalName)|PriorityLevelConfiguration/\w+ update /status)'
  values: '^object\.metadata(\.managedFields|: upstream <absent>, Kaptan \{\})'
- area: API requests
  difference: "The `metadata.generation` of a ResourceSlice does not grow when an update changes only disabled fields."
  reason: Upstream compares the slices before it drops those fields. Kaptan drops them first, for all kinds.
  cases: ^generated ResourceSlice/\w+ update /spec
  values: '^object\.metadata\.generation: '
- area: API requests
  difference: The DRA field `shareID` is dropped before a status is validated while its feature is disabled.
  reason: Version skew. Kubernetes 1.34 drops it afterwards, and loses the status of the device (KEP-5075).
  cases: ^generated ResourceClaim.*/shareID=
  values: .
- area: API requests
  difference: Metadata is validated in the same way for all kinds and subresources, such as the labels of a Binding, the finalizers in a status update and a changed `generateName`.
  reason: Upstream skips these checks for some kinds. Kaptan does not store metadata that it rejects elsewhere, because later updates of the object could fail on it.
  cases: ^generated \S+ (create /metadata/labels|status /metadata/(finalizers|generateName)|(update|table) /metadata/generateName)
  values: '^code: upstream 20\d, Kaptan 422 \[causes\.metadata\.|^object\.metadata\.generateName'
- area: API requests
  difference: Metadata without an effect is ignored, namely `selfLink`, the finalizers of a Scale, and the `generateName` of a CRD or APIService.
  reason: Upstream stores `selfLink`, which it no longer uses, and validates the others before it ignores them.
  cases: ^generated (.* /metadata/selfLink|\S+ scale /metadata/finalizers|(APIService|CustomResourceDefinition)/\w+ create /metadata/generateName)
  values: 'selfLink|^code: upstream 422 \[causes\.metadata\.'
- area: API requests
  difference: An error about a device attribute or capacity with a very long name has the whole name in its path.
  reason: Upstream shortens the name.
  cases: ^generated Resource.*(/attributes=|/capacity=)
  values: '^code: upstream 422 .*, Kaptan 422 '
- area: API requests
  difference: The status of a ResourceClaim can be requested as a Table, and the rows of an IPAddress Table have one cell for each column.
  reason: Upstream returns 406 for the former and one cell too many for the latter. kubectl prints a table with either response.
  cases: ^generated (ResourceClaim|IPAddress)/\w+ table
  values: '^code: upstream 406|^object\.rows\[0\]\.cells\[2\]: .*Kaptan <absent>'
- area: API requests
  difference: The status of a ServiceCIDR can be written only through its subresource.
  reason: Version skew. A create or update could set the status until Kubernetes 1.36 (`ServiceCIDRStatusFieldWiping`).
  cases: ^generated ServiceCIDR/\w+ ((create|update) /status|status /spec)
  values: '^object\.(status|metadata\.managedFields)'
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
  reason: Upstream repeats `currentCPUUtilizationPercentage` there, with an average value of 0.
  cases: ^generated HorizontalPodAutoscaler/v1 status
  values: current-metrics
- area: API requests
  difference: Kaptan also warns about `flocker` in a PersistentVolume, an unknown format of an object, an ambiguous range after a space and an AppArmor annotation beside its field.
  reason: They are the warnings that upstream gives for the same value elsewhere.
  cases: ^generated
  values: '^warnings.*(spec\.flocker|unrecognized format|is ambiguous in this context|apparmor\.security\.beta).*upstream <absent>'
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
- area: Error messages
  difference: The 422 for a JSON patch or merge patch whose result cannot be decoded shows the patch instead of the patched object, and has another reason for a removed or changed `kind` or `apiVersion`.
  reason: Upstream shows the object as its Go encoder wrote it, and names its own source files.
  cases: ^crd patch (json|merge)
  values: '^causes\.patch: upstream "Invalid value: .*\}\\": (?:(.*), Kaptan "Invalid value: .*[\]}]\\": \1$|.*, Kaptan .*(the API version in the data|Object ''Kind'' is missing))'
- area: Error messages
  difference: Errors about a CRD's schema do not show Go's names for the schema's fields, its nested paths and its generated CEL types. A negative `maxLength` is reported like any other.
  reason: These texts come from upstream's internal types, and the name of a CEL type contains a random number.
  cases: ^crd definition
  values: '^\S+: upstream .*(\{\\"ID\\":|selfType\d|struct field JSONSchemaProps\.spec|: \.a in body|value is too long).*, Kaptan "'
- area: Error messages
  difference: Malformed JSON in a Docker configuration or in the tolerations annotation, a ServiceAccount name with a slash, and a CEL syntax error at the end of an expression get other details.
  reason: Upstream passes on the errors of its libraries.
  cases: ^generated
  values: '^\S+: upstream .*(looking for beginning of value|cannot unmarshal array into Go value of type map|may not contain ''/''\]|mismatched input ''<EOF>'').*, Kaptan "'
- area: API requests
  difference: "`seLinuxChangePolicy: MountOption` is accepted, and the effect `None` of a device toleration is listed as supported, in every release."
  reason: Version skew. Kubernetes 1.34 does not enable them (KEP-1710, KEP-5055).
  cases: ^generated
  values: '^causes\.\S+\.(seLinuxChangePolicy|effect): upstream "Unsupported value.*, Kaptan "Unsupported value.*(MountOption|None)'
- area: Error messages
  difference: The errors for a malformed CertificateSigningRequest, for a decision in its status and for an unknown `distinguisherMethod` of a FlowSchema have other details.
  reason: Kaptan does not have upstream's wording here yet. The status code and the field are the same.
  cases: ^generated (CertificateSigningRequest|FlowSchema)/
  values: '^causes\.(spec\.request|status\.(certificate|conditions)|spec\.distinguisherMethod\.type): upstream ".*, Kaptan "'
- area: API requests
  difference: An update that changes nothing never changes the `resourceVersion`.
  reason: Upstream compares the stored bytes, which differ if it adds defaults when it reads the object or drops a field when it writes it.
  cases: ^generated (Job|Pod/ephemeral|PriorityLevelConfiguration|ResourceSlice|Service/external-name|StatefulSet)
  values: '^kept\.resourceVersion: upstream \[-1\], Kaptan \[0\]'
- area: API requests
  difference: A merge patch that repeats the `items` of a downward API volume without their defaults does not take over their ownership.
  reason: Upstream compares the list before it has restored every default. The stored value is the same.
  cases: ^generated Pod/projections
  values: 'managedFields.*\.f:downwardAPI\.f:items: '
- area: API requests
  difference: If an apply removes the last entry of a list or map, another manager that owned only the list or map itself loses it in `managedFields`.
  reason: Upstream keeps the entry for the field that no longer exists. The stored value is the same.
  cases: ^generated
  values: '^object\.metadata\.managedFields\S* ?\w*\]\.fieldsV1\.(f:metadata\.f:finalizers|f:scheduling): upstream <absent>, Kaptan <removed>$'
- area: Error messages
  difference: "A few invalid values get another message for the same field: a contradictory `clusterIP`, a malformed webhook URL, device pool, selectable field or bound object, too many `cidrs`, a negative `readyReplicas` of a StatefulSet and a fractional overhead. The selectors of a SubjectAccessReview get the wording of the newest release."
  reason: Kaptan does not have upstream's wording here yet. The status code is the same.
  cases: '^generated (Service/.* /spec/clusterIP="10\.0\.0\.1" |\w+WebhookConfiguration/.*/url=|Resource\w+/.*/pool(/name)?=|CustomResourceDefinition/.*/selectableFields=|TokenRequest/.*/apiVersion=|ServiceCIDR/\w+ update /spec/cidrs=|StatefulSet/.*/readyReplicas=-1|RuntimeClass/.*/podFixed=|SubjectAccessReview/.*/labelSelector/)'
  values: '^(causes\.\S+|message): upstream ".*, Kaptan "'
