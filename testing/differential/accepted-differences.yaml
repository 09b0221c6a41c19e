# The differences from upstream that the suite accepts. docs/reference/known-differences.md is generated from this file.
#
#   area:       a heading of that page
#   difference: what a user sees, in one or two sentences
#   reason:     version skew with its KEP, timing, a library limit, or an artifact of upstream's implementation
#               that would be disproportionate to follow. That Kaptan's response is better is no reason.
#   releases:   the releases that it applies to, such as ["1.34", "1.35"]; by default all
#   cases:      a regular expression that is found in the name of each affected case
#   values:     a regular expression that is found in "PATH: upstream VALUE, Kaptan VALUE"
- area: Scheduler and controllers
  difference: The scheduler's message for a Pod without ResourceClaims does not say `no new claims to deallocate`, and always has the result of preemption.
  reason: An artifact of upstream's plugins. Its DRA plugin adds that text to every such Pod, or its internal error `not found` if another plugin rejected the Pod first. Following it would need the order in which those plugins share their state.
  releases: ["1.34", "1.35", "1.36"]
  cases: ^scenario
  values: 'PodScheduled\.message: upstream (.*\. )(no new claims to deallocate, (.*), Kaptan \1\3|not found", Kaptan \1preemption: .*)$'
- area: Scheduler and controllers
  difference: The controller manager's `managedFields` of a Deployment or ReplicaSet list `status.terminatingReplicas`, although the field is dropped.
  reason: Version skew. The controllers are those of the newest release, and write the field (KEP-3973, on by default since 1.35).
  releases: ["1.34"]
  cases: ^scenario
  values: 'f:status\.f:terminatingReplicas: upstream <absent>'
- area: Custom resources
  difference: The bounds of an integer must be integers, and an error about the type of a number may name its format.
  reason: Version skew. The libraries of Kubernetes 1.36 do this, and 1.34 ignores the formats of numbers.
  releases: ["1.34", "1.35"]
  cases: '^crd (value \w+|ratcheting) (fractionalBounds |(int32|int64|float|double) .*(true|\{.*\})$)|^crd definition integer format'
  values: .
- area: API requests
  difference: A YAML body cannot have tabs between its tokens, unless it is JSON. kubectl sends JSON.
  reason: The YAML library does not allow them.
  cases: '^crd patch apply configmap\S* apiVersion: v1'
  values: .
- area: API requests
  difference: IP addresses with leading zeros, and IPv4 addresses in IPv6 notation, are rejected in every release.
  reason: Version skew. Kubernetes 1.34 warns about them, and 1.36 rejects them (KEP-4858).
  releases: ["1.34", "1.35"]
  cases: '^generated .*("0\d+\.\d+\.\d+\.\d+"|\.01"|"::ffff:)'
  values: '^code: upstream 20\d, Kaptan 422|^warnings.*non-standard IP'
- area: API requests
  difference: A taint's or a PersistentVolume's time of `0001-01-01T00:00:00Z` is replaced with the current one.
  reason: A Go artifact. Upstream stores null, which its own controllers do not expect.
  cases: '^generated .*="0001-01-01T00:00:00Z"$'
  values: '(timeAdded|lastPhaseTransitionTime): upstream null'
- area: API requests
  difference: An update may add empty `parameters` to a StorageClass.
  reason: Version skew. Kubernetes 1.36 accepts that.
  releases: ["1.34", "1.35"]
  cases: '^generated StorageClass/\w+ \w+ /parameters=\{\}$'
  values: '^code: upstream 422'
- area: API requests
  difference: An update from an absent list, map or `caBundle` to an empty one is no change. It does not increment the generation of a NetworkPolicy or webhook configuration. An empty `allocatable` of a Node is defaulted at once.
  reason: A Go artifact. Upstream stores no empty value, but in these places tells a nil map or slice from an empty one. Following it would need a second form of every decoded object.
  cases: '^generated (NetworkPolicy/\w+ update .*(/matchLabels=\{\}|=\[\])|\w+WebhookConfiguration/\w+ update .*(/caBundle=""|=\[\])|Node/\w+ status /status/allocatable=\{\})$'
  values: '^object\.metadata\.(generation: upstream 2, Kaptan 1|managedFields.*f:allocatable)'
- area: API requests
  difference: "`managedFields` lacks the annotation that repeats `currentCPUUtilizationPercentage` of an `autoscaling/v1` HorizontalPodAutoscaler, which the request does not store."
  reason: A Go artifact. Upstream records owners on a copy that has been through its internal types, which Kaptan does not have.
  cases: '^generated HorizontalPodAutoscaler/v1 .*currentCPU'
  values: '^object\.metadata\.managedFields.*\.f:metadata\.f:annotations.*, Kaptan <absent>$'
- area: API requests
  difference: The DRA field `shareID` is dropped before a status is validated while its feature is disabled.
  reason: Version skew. Kubernetes 1.34 drops it afterwards, and loses the status of the device (KEP-5075).
  releases: ["1.34"]
  cases: ^generated ResourceClaim.*/shareID=
  values: .
- area: API requests
  difference: The status of a ServiceCIDR can be written only through its subresource.
  reason: Version skew. A create or update could set the status until Kubernetes 1.36 (`ServiceCIDRStatusFieldWiping`).
  releases: ["1.34", "1.35"]
  cases: ^generated ServiceCIDR/\w+ ((create|update) /status|status /spec)
  values: '^object\.(status|metadata\.managedFields)'
- area: API requests
  difference: The client owns the default `pullPolicy` of an image volume.
  reason: Version skew. Image volumes are disabled in Kubernetes 1.34, which sets no default (KEP-4639).
  releases: ["1.34"]
  cases: ^generated Pod.*/image(=\{\}|/reference)
  values: 'managedFields.*\.f:image[.:]'
- area: API requests
  difference: An update of a Job or NetworkPolicy may have an invalid `generateName`, and a `distinctAttribute` beside a `matchAttribute` is validated.
  reason: Version skew. Kubernetes 1.37 does so, and `messages.yaml` sees neither the operation nor the other fields.
  releases: ["1.34", "1.35", "1.36"]
  cases: '^generated ((Job|NetworkPolicy)/\w+ \w+ /metadata/generateName|ResourceClaim/.*/distinctAttribute)'
  values: '^code: upstream 422 \[causes\.metadata\.generateName], Kaptan 200|^code: upstream 20\d, Kaptan 422 \[\S+distinctAttribute]'
- area: API requests
  difference: An empty `resourceClaimStatuses` does not clear those of a Pod.
  reason: A Go artifact. Upstream tells a nil slice from an empty one.
  releases: ["1.37"]
  cases: '^generated Pod/\w+ \w+ /status/resourceClaimStatuses=\[]'
  values: resourceClaimStatuses
- area: API requests
  difference: An FQDN endpoint that looks like an IP address with leading zeros gets no warning.
  reason: An artifact of upstream, which checks every address of an EndpointSlice as if it were an IP address.
  cases: '^generated EndpointSlice/.*"FQDN"'
  values: '^warnings.*non-standard IP'
- area: API requests
  difference: No field manager owns the defaulted `timeAdded` of a DeviceTaintRule.
  reason: An artifact of upstream, which reads the clock while it decodes.
  releases: ["1.37"]
  cases: ^generated DeviceTaintRule/
  values: f:timeAdded
- area: Error messages
  difference: The error for an allocated device's pool names the invalid segment only if there is no other.
  reason: An artifact of upstream, which words this rule differently for that one field.
  releases: ["1.37"]
  cases: '^generated ResourceClaim/.*/pool='
  values: '^causes\.\S+pool: upstream .*segment \d'
- area: Error messages
  difference: Errors about a device's `shareID` or `requestPolicy` are those of 1.37.
  reason: Version skew. They name other fields, or show the error of a Go library.
  releases: ["1.36"]
  cases: '^generated Resource(Claim|Slice)/.*/(shareID=|requestPolicy/)'
  values: '^causes\.\S+shareID: |^code: upstream 422 \[\S+validRange\.\w+], Kaptan 422 \[\S+validRange\.\w+]$'
- area: API requests
  difference: A claim's `tolerations` and `distinctAttribute` are validated, and so is each restart rule of a sidecar.
  reason: Version skew. Kubernetes 1.35 does not enable them, and stores the first two unchecked.
  releases: ["1.35"]
  cases: '^generated (ResourceClaim.*/(tolerations|distinctAttribute)|Pod/.*/initContainers/./restartPolicyRules)'
  values: '^code: upstream (201|422 \[\S+(matchAttribute|restartPolicyRules)]), Kaptan 422 \[\S+\.(tolerations|distinctAttribute|restartPolicyRules)\W'
- area: Custom resources
  difference: A MAC address needs no separators, and the schema of `metadata` may not have `example` or `externalDocs`.
  reason: Version skew. Later releases do so, and schemas are checked without the release.
  releases: ["1.34", "1.35"]
  cases: '^crd (value format|definition metadata (example|externalDocs))'
  values: '^mac: |^(code|reason|message|object\.|causes\..*properties\[metadata])'
- area: Custom resources
  difference: The estimated cost of `matches(text, pattern)` as a function is lower, and that of a rule on `metadata.name` is higher.
  reason: Version skew. The estimates are those of 1.34, and other ones would change which stored rules fit their budget.
  releases: ["1.35", "1.36", "1.37"]
  cases: ^crd rule cost
  values: 'matches\(self|self\.metadata\.name'
- area: Authentication, authorization and admission
  difference: The expiry of a token depends on when it was requested.
  reason: The two servers are called at different times.
  cases: ^generated TokenRequest/.*expirationSeconds=2147483647
  values: expirationTimestamp
- area: Networking
  difference: An update that mixes `None` with cluster IPs, or makes the first cluster IP the second, is rejected with other details.
  reason: Upstream allocates a second address before it rejects the update, and accepts `None` at any index if the stored Service is headless.
  cases: '^families .*(None|"\$1","\$0")'
  values: '^causes\.spec\.(clusterIPs|ipFamil)'
- area: Error messages
  difference: The 422 for a JSON patch or merge patch whose result cannot be decoded shows the patch instead of the patched object, and has another reason for a removed or changed `kind` or `apiVersion`.
  reason: A Go artifact. Upstream shows the object as its encoder wrote it, and names its own source files.
  cases: ^crd patch (json|merge)
  values: '^causes\.patch: upstream "Invalid value: .*\}\\": (?:(.*), Kaptan "Invalid value: .*[\]}]\\": \1$|.*, Kaptan .*(the API version in the data|Object ''Kind'' is missing))'
- area: Error messages
  difference: Errors about a CRD's schema do not show Go's names for the schema's fields, its nested paths and its generated CEL types. A negative `maxLength` is reported like any other.
  reason: A Go artifact. These texts come from upstream's internal types, and the name of a CEL type contains a random number.
  cases: ^crd definition
  values: '^\S+: upstream .*(\{\\"ID\\":|selfType\d|struct field JSONSchemaProps\.spec|: \.a in body|value is too long).*, Kaptan "'
- area: Error messages
  difference: An apply to an object that has a list item without its key gets other details.
  reason: A library limit. Upstream passes on the errors of its Go libraries.
  cases: ^generated
  values: '^\S+: upstream .*failed to create (manager for existing fields|typed live object).*, Kaptan "'
- area: API requests
  difference: "`seLinuxChangePolicy: MountOption` is accepted, and the effect `None` of a device toleration is listed as supported, in every release."
  reason: Version skew. Kubernetes 1.34 does not enable them (KEP-1710, KEP-5055).
  releases: ["1.34", "1.35", "1.36"]
  cases: ^generated
  values: '^causes\.\S+\.(seLinuxChangePolicy|effect): upstream "Unsupported value.*, Kaptan "Unsupported value.*(MountOption|None)'
- area: API requests
  difference: An update that changes nothing never changes the `resourceVersion`.
  reason: A Go artifact. Upstream compares the encoded bytes, which differ if it adds defaults when it reads the object or drops a field when it writes it.
  cases: ^generated (Job|Pod/projections|PriorityLevelConfiguration|StatefulSet)
  values: '^kept\.resourceVersion: upstream \[-1\], Kaptan \[0\]'
- area: API requests
  difference: A merge patch that repeats the `items` of a downward API volume without their defaults does not take over their ownership.
  reason: A Go artifact. Upstream compares the list before its conversion to internal types has restored every default. The stored value is the same.
  cases: ^generated Pod/projections
  values: 'managedFields.*\.f:downwardAPI\.f:items: '
- area: Nodes
  difference: A resize has the Events `ResizeStarted`, `ResizeDeferred` and `ResizeInfeasible`, and its Events name the Pod's generation.
  reason: Version skew. The agent records the Events of the newest release (KEP-1287).
  releases: ["1.34"]
  cases: ^node
  values: '^events\.pod\.Resize(Started|Infeasible): upstream <absent>|^events\.pod: upstream (<absent>|ResizeCompleted), Kaptan ResizeInfeasible( ResizeStarted ResizeCompleted)?$|^events\.pod: upstream (?<a>.*)ResizeCompleted(?<b>.*), Kaptan (\k<a>ResizeStarted ResizeCompleted\k<b>|\k<a>ResizeStarted\k<b> ResizeCompleted)$|^events\.pod\.ResizeCompleted: upstream (.* \| )?(?<sizes>Pod resize completed: [^|]*)\}( \| .*)?, Kaptan .*\k<sizes>,"generation":\d+\}'
- area: Nodes
  difference: "`PodReadyToStartContainers`, the Event `Pulled` and the error for a missing port are those of 1.37."
  reason: Version skew. The agent reports as the newest release does.
  releases: ["1.34", "1.35", "1.36"]
  cases: ^node
  values: '^condition\.PodReadyToStartContainers: upstream False, Kaptan (True|False PodSandboxNotReady)|\.Pulled: upstream .*machine.*, Kaptan .*machine and can be accessed by the pod|upstream .*strconv.*, Kaptan .*port \S+ not found'
- area: Nodes
  difference: A container's restart does not wait for the last sidecar, and an init container in a new sandbox has a `lastState`.
  reason: Version skew. The kubelet 1.37 does so.
  releases: ["1.34", "1.35", "1.36"]
  cases: '^node lifecycle: (a container exits while the last sidecar.*step 3|init containers run again.*step 3)'
  values: '^(c\.|condition\.\w*Ready|i\.lastState)'
- area: Nodes
  difference: A new Pod with resources never gets a `ResizeCompleted` Event without a resize.
  reason: An artifact of the kubelet 1.34, which takes a container that it has just started for one that is being resized.
  releases: ["1.34"]
  cases: ^node .*, step \d \(pod\)
  values: '^events\.pod(\.ResizeCompleted)?: upstream (ResizeCompleted|Pod resize completed.*), Kaptan <absent>$'
- area: Nodes
  difference: After the loss of a sandbox, a running init container or sidecar is never `ContainerStatusUnknown`, and keeps its restart count (upstream, since 1.36).
  reason: An artifact of the kubelet, which removes those containers before it reads their state.
  cases: '^node generated: .*type=(init|sidecar).* other=sidecar.* step=sandbox'
  values: '^c\.(history|lastState): |^c\.state: upstream (.*) #0(.*), Kaptan \2 #1\3$'
- area: Nodes
  difference: In a Pod that never restarts, an init container that its own restart policy has restarted is shown as running. The kubelet keeps its first exit.
  reason: Version skew. That kubelet refuses the change of the status as illegal, which 1.35 no longer does (KEP-5307, alpha in 1.34).
  releases: ["1.34"]
  cases: '^node generated: policy=Never type=init ownPolicy=(rule|OnFailure)'
  values: '^c\.state: upstream terminated Error 1 #\d, Kaptan running|^c\.lastState: upstream <absent>'
- area: Nodes
  difference: A deleted Pod's last status keeps the exit before the final one in `lastState`.
  reason: An artifact of the kubelet, which repeats the final exit there after it has removed the container.
  releases: ["1.36", "1.37"]
  cases: '^node generated: .*postStart-fails-twice.*\(delete\)'
  values: '^c\.history: upstream .*#2 Error 1, #1 Error 1, Kaptan'
- area: Nodes
  difference: A Pod may show a brief unreadiness or `Pending` that the kubelet skips.
  reason: Timing. The kubelet writes no status while it restarts a container at once, or runs a sidecar's hook in a new sandbox.
  releases: ["1.37"]
  cases: '^node (generated: type=sidecar .*hook=postStart .*step=sandbox|files: .*\(exit c 0\))'
  values: '^history\.(phase: upstream Pending (\w+), Kaptan Pending Running Pending \2|Ready: upstream False True, Kaptan False True False True)$'
- area: Nodes
  difference: 'On Docker, a Pod with `supplementalGroupsPolicy: Strict` is rejected.'
  reason: A limit of the engine, which always adds the user's groups from the image. The kubelet rejects the Pod on such an engine too.
  cases: '^node files: supplementalGroupsPolicy Strict.* on docker, step'
  values: .
- area: API requests
  difference: A `resourceVersion` that is no number gets 400 instead of 500.
  reason: An artifact of upstream's storage, which reports the client's mistake as its own.
  cases: '^crd wire (get|list) .*resourceVersion=None'
  values: 'code: upstream 500, Kaptan 400'
- area: API requests
  difference: A create whose path has an empty namespace gets 405 instead of 422.
  reason: An artifact of upstream's router, which matches the empty segment and leaves the error to validation.
  cases: '^crd wire create .*empty namespace'
  values: 'code: upstream 422, Kaptan 405'
- area: API requests
  difference: A server-side apply with a time or an integer that cannot be parsed gets 400 instead of 500.
  reason: Upstream reports the client's mistake as its own.
  cases: '^crd wire apply .*(Timestamp|Time|generation) '
  values: 'code: upstream 500, Kaptan 400'
- area: Nodes
  difference: An attach over WebSocket that asks for no stream gets 400 instead of a failure in the stream.
  reason: An artifact of upstream's proxy, which upgrades the connection before the kubelet has seen the request.
  cases: '^stream attach without a stream'
  values: .
