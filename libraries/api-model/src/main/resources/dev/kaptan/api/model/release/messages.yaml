# How errors, warnings and Events differ between the releases. ReleaseMessages applies the entries in this order, each in the
# releases that its heading names. Validation has the newest form, or an earlier one if the newest says less.
# An error is matched as "FIELD => MESSAGE".
#   kinds:   a regular expression for the built-in kinds that it concerns; by default every kind
#   omit:    a regular expression that is found in what those releases do not report
#   replace: a regular expression for what they word differently
#   with:    their wording
before 1.37:
- {kinds: Binding, omit: '^target\.name => Invalid value'}
- {kinds: CustomResourceDefinition, omit: '^x-kubernetes-list-type: set for items'}
- {kinds: '\w+WebhookConfiguration', omit: 'is excluded from admission webhooks'}
- {kinds: '\w+ating(Webhook|Admission)\w+', omit: '^metadata\.name => .*reserved for static manifest'}
- {kinds: '(?!Pod$).+', omit: '\.volumes\[\d+]\.image\.reference => Required'}
- kinds: '\w*SubjectAccessReview'
  replace: '^spec => Invalid value: null: exactly one of'
  with: 'spec.resourceAttributes => Invalid value: null: exactly one of'
- kinds: '\w*SubjectAccessReview'
  replace: '^spec => (.*): exactly one of nonResourceAttributes .*'
  with: 'spec.nonResourceAttributes => $1: cannot be specified in combination with resourceAttributes'
- kinds: Node
  replace: '^spec\.providerID => Invalid value: null: field cannot be .*'
  with: 'spec.providerID => Forbidden: node updates may not change providerID except from "" to valid'
- kinds: StatefulSet
  replace: '^spec\.(selector|serviceName|podManagementPolicy|volumeClaimTemplates) => .*: field is immutable$'
  with: >-
    spec => Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy',
    'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
- {replace: '(spec)(\.shareProcessNamespace => .*: ShareProcessNamespace and HostPID)', with: '$1.securityContext$2'}
- kinds: Pod
  replace: '(?<=resource claims) as ''claim:.*'
  with: " in a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty"
- {kinds: Pod, replace: '(\.user\.linux\.uid => .* between 0 and) 4294967295', with: '$1 2147483647'}
- {replace: '(ownerReferences)\[\d+]\.apiVersion => Required value.*', with: '$1.apiVersion => Invalid value: "": version must not be empty'}
- {replace: '(ownerReferences)\[\d+](\.\w+) => Required value', with: '$1$2 => Invalid value: ""'}
- {replace: '(ownerReferences)\[\d+](.*): must be <group>/<version> or <version>$', with: '$1$2: version must not be empty'}
- {replace: '(ownerReferences)\[\d+]( => .* is disallowed from being an owner)$', with: '$1$2'}
- {kinds: ResourceClaim, replace: '(reservedFor\[\d+] => Duplicate value:) .*"uid":("[^"]*").*', with: '$1 $2'}
- {kinds: 'ResourceClaim|ResourceClaimTemplate|ResourceSlice', replace: '(^spec\S+ => Duplicate value:) \{.*?"(?:name|counterSet)":("[^"]*").*', with: '$1 $2'}
- {kinds: ResourceSlice, replace: '"(\{[a-z, ]+})": must specify exactly one of: `int`.*', with: '$1: exactly one value must be specified'}
- {replace: 'more than one HPA \(e\.g\. (.*)\)$', with: 'multiple HPAs: $1'}
- {replace: ' on device \S+(: CEL runtime error: .*?)(\. consider using CEL .*)?$', with: '$1'}
- {kinds: DeviceClass, replace: '^(spec\.extendedResourceName => Invalid value: "[^"]*"): .*', with: '$1: must be a valid extended resource name'}
before 1.36:
- {kinds: 'ResourceClaim|ResourceClaimTemplate|ResourceSlice', replace: '(constraints\[\d+]) => Required value: exactly one of .*', with: '$1.matchAttribute => Required value'}
- {omit: '=> Invalid value: "": Checked value must be of type '}
- {replace: '"float64"(: \S+ in body must be of type) int(?:32|64): "float64"$', with: '"number"$1 integer: "number"'}
- {omit: 'must not be set to ''RestartContainer'' for non-sidecar initContainers$'}
- {replace: '(must be ''NotRequired'' when) pod (`restartPolicy`)', with: '$1 $2'}
- {kinds: Service, omit: '^spec\.externalIPs is deprecated'}
- {kinds: '\w+ating(Webhook|Admission)\w+', omit: 'reserved for static manifest'}
- {kinds: Pod, replace: '^(status\.resourceClaimStatuses\[\d+])\.resourceClaimName =>', with: '$1.name =>'}
- kinds: Pod
  replace: '^spec\.initContainers\[\d+] => (Forbidden: only cpu and memory resources for) init or'
  with: 'spec => $1'
- kinds: HorizontalPodAutoscaler
  replace: '^spec\.maxReplicas => Required value.*'
  with: 'spec.maxReplicas => Invalid value: 0: must be greater than 0'
- {kinds: HorizontalPodAutoscaler, replace: '^(spec\.maxReplicas => .*: must be greater than) or equal to 1$', with: '$1 0'}
- kinds: Job
  replace: '^status\.startTime => .*: field is immutable for unsuspended job once set$'
  with: 'status.startTime => Required value: startTime cannot be removed for unsuspended job'
- kinds: StorageClass
  replace: '^(parameters|provisioner|reclaimPolicy) => .*: field is immutable$'
  with: '$1 => Forbidden: updates to $1 are forbidden.'
- {replace: '(\.action => Unsupported value: .*"Restart"), "RestartAllContainers"$', with: '$1'}
before 1.35:
- {replace: 'a valid label key( must consist of alphanumeric)', with: 'a qualified name$1'}
- {replace: '( must be no more than (?:63|253)) bytes$', with: '$1 characters'}
- {replace: '`configMapKeyRef`, `secretKeyRef` or `fileKeyRef`$', with: '`configMapKeyRef` or `secretKeyRef`'}
- {kinds: Service, omit: '^spec\.trafficDistribution: "PreferClose" is deprecated'}
- {kinds: ResourceQuota, omit: '^ResourceQuota .* should be less than '}
- {kinds: ResourceSlice, omit: '^spec\.driver: driver names should be lowercase'}
- {kinds: CSIDriver, omit: '^spec\.serviceAccountTokenInSecrets is unset'}
- {kinds: Pod, replace: 'resize of (pods with pod-level resources) is forbidden .*', with: '$1 cannot be resized'}
- {replace: '(operator => Unsupported value: .*"Exists"), "Lt", "Gt"$', with: '$1'}
- {kinds: RuntimeClass, replace: '^scheduling\.tolerations(\[\d+]\.)', with: 'scheduling.tolerations.tolerations$1'}
- {kinds: 'ResourceClaim|ResourceClaimTemplate|ResourceSlice', replace: '^(spec\S*\.(?:devices|devices\.requests|firstAvailable)\[\d+]) => Duplicate', with: '$1.name => Duplicate'}
- {kinds: ResourceClaim, replace: '^(status\.reservedFor\[\d+]) => Duplicate', with: '$1.uid => Duplicate'}
- {kinds: ResourceClaim, replace: '^(status\.devices\[\d+]) => Duplicate', with: '$1.deviceID => Duplicate'}
- {replace: '^Create (?=(Pod|Claim) )', with: 'create '}
- {replace: '^Update (?=Pod )', with: 'update '}
- {replace: '^Delete (?=Pod )', with: 'delete '}
since 1.35:
- {kinds: &devices 'ResourceClaim|ResourceClaimTemplate|ResourceSlice', replace: ': must include a domain$', with: ': a fully qualified name must be a domain and a name separated by a slash'}
- {kinds: *devices, replace: 'Required value: (the (?:domain|name) must not be empty|exactly one value must be specified)$', with: 'Invalid value: "": $1'}
- kinds: *devices
  replace: 'Required value: name required$'
  with: >-
    Invalid value: "": a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric
    characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')
- {kinds: &anyPrefix 'DeviceClass|ReplicationController', replace: '^(metadata\.generateName => Invalid value: "[^"]*?([/%])[^"]*"): .*', with: '$1: may not contain ''$2'''}
- {kinds: *anyPrefix, omit: '^metadata\.generateName => .*: (a lowercase RFC 1123|must be no more than)'}
- {kinds: ReplicationController, replace: '^(metadata\.name => .*: must be no more than 253) characters$', with: '$1 bytes'}
since 1.36:
- {kinds: PriorityLevelConfiguration, replace: '\.type => Unsupported value: "":.*', with: '.type => Required value'}
- {kinds: RuntimeClass, replace: '^handler => Invalid value: "": a lowercase.*', with: 'handler => Required value'}
- {kinds: ResourceSlice, replace: '(\.attributes|\.capacity)\[.*]( => .*(C identifier|RFC 1123|must not be empty|than (32|63) bytes))', with: '$1$2'}
since 1.37:
- {kinds: 'EndpointSlice|RuntimeClass|StorageClass', replace: '^(\w+) => .*: field is immutable$', with: '$1 => Invalid value: null: field is immutable'}
- {kinds: 'RoleBinding|ClusterRoleBinding', replace: 'cannot change roleRef$', with: 'field is immutable'}
- {kinds: ResourceClaim, replace: '^(status\.allocation) => .*: field is immutable$', with: '$1 => Invalid value: null: field cannot be modified once set'}
- {kinds: 'Role|ClusterRole|EndpointSlice|ValidatingAdmissionPolicyBinding', replace: '(\.(?:verbs|addresses|validationActions) => Required value).*', with: '$1'}
- {kinds: PriorityLevelConfiguration, replace: '^(spec\.\S+ => (?:Forbidden|Required value)): must (?:be nil|not be empty).*', with: '$1'}
- kinds: &conditions 'PodDisruptionBudget|ValidatingAdmissionPolicy|ResourceClaim|DeviceTaintRule|StorageVersionMigration|PodCertificateRequest'
  replace: '(\.conditions\[\d+]\.status) => Unsupported value: "":.*'
  with: '$1 => Required value'
- {kinds: *conditions, replace: '(\.conditions\[\d+]\.type) => Invalid value: "": name part must be non-empty', with: '$1 => Required value: is required'}
- {kinds: *conditions, omit: '\.conditions\[\d+]\.type => Invalid value: "": '}
- {kinds: *conditions, replace: '(\.conditions\[\d+])\.type => Duplicate', with: '$1 => Duplicate'}
- kinds: &drivers 'DeviceClass|ResourceClaim|ResourceClaimTemplate|VolumeAttachment'
  replace: '((?:opaque\.driver|results\[\d+]\.driver|^spec\.attacher) => .*: )a lowercase (RFC 1123 subdomain must consist of) lower case (.*)''example\.com'
  with: '$1an $2 $3''Example.com'
- {kinds: ResourceClaim, replace: '(results\[\d+]\.pool => Invalid value: "[^"/]+": )', with: '$1segment 0: '}
- {kinds: ResourceSlice, replace: '((?:counterSet|counters|sharedCounters\[\d+]\.name) => .*: must be no more than 63) characters$', with: '$1 bytes'}
- kinds: ResourceSlice
  replace: '(attributes\[(?!.*\.\.\.).*] => Invalid value: ""): exactly one value must be specified$'
  with: '$1: must specify one of: `int`, `bool`, `string`, `version`, `ints`, `bools`, `strings`, `versions`'
- kinds: CertificateSigningRequest
  replace: '"\w+": Approved and Denied conditions are mutually exclusive$'
  with: >-
    "{conditions[{\\"type\\": \\"Approved\\"}], conditions[{\\"type\\": \\"Denied\\"}]}": must specify at most one of:
    `conditions[{"type": "Approved"}]`, `conditions[{"type": "Denied"}]`
- {kinds: *drivers, replace: '((?:opaque\.driver|results\[\d+]\.driver|^spec\.attacher) => Too long: may not be more than 63) bytes$', with: '$1 characters'}
- {kinds: DeviceClass, replace: '^(metadata\.name => .*: must be no more than 253) characters$', with: '$1 bytes'}
- {kinds: RuntimeClass, replace: '^(handler => .*: must be no more than 63) characters$', with: '$1 bytes'}
- {kinds: *devices, replace: '(firstAvailable\[\d+]\.deviceClassName => .*: must be no more than 253) characters$', with: '$1 bytes'}
