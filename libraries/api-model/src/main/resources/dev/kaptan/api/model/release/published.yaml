# Where the OpenAPI documents differ from the published model and from what validation enforces, by type.
#   required: the whole list
#   enums:    the values of a field, or of its items; [] if the documents list none
admissionregistration.v1.NamedRuleWithOperations: {enums: {operations: ["*", CONNECT, CREATE, DELETE, UPDATE]}}
admissionregistration.v1.ParamRef: {enums: {parameterNotFoundAction: []}}
admissionregistration.v1.RuleWithOperations: {enums: {operations: ["*", CONNECT, CREATE, DELETE, UPDATE]}}
admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec: {enums: {validationActions: [Audit, Deny, Warn]}}
apiextensions.v1.ValidationRule: {enums: {reason: [FieldValueDuplicate, FieldValueForbidden, FieldValueInvalid, FieldValueRequired]}}
apps.v1.ControllerRevision: {required: [data]}
apps.v1.DaemonSet: {required: [spec]}
apps.v1.DaemonSetCondition: {required: []}
apps.v1.Deployment: {required: [spec]}
apps.v1.DeploymentCondition: {required: []}
apps.v1.ReplicaSet: {required: [spec]}
apps.v1.ReplicaSetCondition: {required: []}
apps.v1.StatefulSet: {required: [spec]}
apps.v1.StatefulSetCondition: {required: []}
apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy: {enums: {whenDeleted: [], whenScaled: []}}
apps.v1.StatefulSetUpdateStrategy: {enums: {type: [OnDelete, Recreate, RollingUpdate]}}
autoscaling.v2.HPAScalingPolicy: {enums: {type: []}}
autoscaling.v2.HPAScalingRules: {enums: {selectPolicy: []}}
autoscaling.v2.MetricSpec: {enums: {type: []}}
autoscaling.v2.MetricTarget: {enums: {type: []}}
certificates.v1.CertificateSigningRequestSpec: {enums: {usages: [any, cert sign, client auth, code signing, content commitment, crl sign, data encipherment, decipher only, digital signature, email protection, encipher only, ipsec end system, ipsec tunnel, ipsec user, key agreement, key encipherment, microsoft sgc, netscape sgc, ocsp signing, "s/mime", server auth, signing, timestamping]}}
core.v1.AzureDiskVolumeSource: {enums: {cachingMode: [None, ReadOnly, ReadWrite], kind: [Dedicated, Managed, Shared]}}
core.v1.GRPCAction: {enums: {mode: [Plaintext, TLS]}}
core.v1.HTTPGetAction: {enums: {protocol: [HTTP1, HTTP2]}}
core.v1.ImageVolumeSource: {enums: {pullPolicy: [Always, IfNotPresent, Never]}}
core.v1.ModifyVolumeStatus: {enums: {status: [InProgress, Infeasible, Pending]}}
core.v1.NamespaceStatus: {enums: {phase: [Active, Terminating]}}
core.v1.NodeStatus: {enums: {phase: [Pending, Running, Terminated]}}
core.v1.PersistentVolumeClaimSpec: {enums: {accessModes: [ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod], volumeMode: [Block, Filesystem]}}
core.v1.PersistentVolumeClaimStatus: {enums: {accessModes: [ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod], allocatedResourceStatuses: [ControllerResizeInProgress, ControllerResizeInfeasible, NodeResizeInProgress, NodeResizeInfeasible, NodeResizePending], phase: [Bound, Lost, Pending]}}
core.v1.PersistentVolumeSpec: {enums: {accessModes: [ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod]}}
core.v1.PersistentVolumeStatus: {enums: {phase: [Available, Bound, Failed, Pending, Released]}}
core.v1.PodOS: {enums: {name: []}}
core.v1.PodStatus: {enums: {phase: [Failed, Pending, Running, Succeeded, Unknown], qosClass: [BestEffort, Burstable, Guaranteed]}}
core.v1.PortStatus: {enums: {protocol: [SCTP, TCP, UDP]}}
core.v1.ResourceQuotaSpec: {enums: {scopes: [BestEffort, CrossNamespacePodAffinity, NotBestEffort, NotTerminating, PriorityClass, Terminating, VolumeAttributesClass]}}
core.v1.ServiceSpec: {enums: {ipFamilies: ["", IPv4, IPv6]}}
core.v1.Toleration: {enums: {operator: [Equal, Exists, Gt, Lt]}}
core.v1.VolumeHealthCondition: {enums: {status: [DataLoss, Degraded, Inaccessible]}}
core.v1.VolumeMount: {enums: {recursiveReadOnly: []}}
flowcontrol.v1.FlowDistinguisherMethod: {enums: {type: []}}
flowcontrol.v1.FlowSchema: {required: [spec]}
flowcontrol.v1.FlowSchemaCondition: {required: [type]}
flowcontrol.v1.LimitResponse: {enums: {type: []}}
flowcontrol.v1.LimitedPriorityLevelConfiguration: {required: [limitResponse]}
flowcontrol.v1.PriorityLevelConfiguration: {required: [spec]}
flowcontrol.v1.PriorityLevelConfigurationCondition: {required: [type]}
flowcontrol.v1.PriorityLevelConfigurationSpec: {enums: {type: []}}
flowcontrol.v1.Subject: {enums: {kind: []}}
networking.v1.IngressClassParametersReference: {enums: {scope: []}}
networking.v1.IngressPortStatus: {enums: {protocol: [SCTP, TCP, UDP]}}
networking.v1.NetworkPolicySpec: {enums: {policyTypes: [Egress, Ingress]}}
resource.v1.DeviceAllocationConfiguration: {enums: {source: [FromClaim, FromClass]}}
resource.v1.DeviceClass: {required: []}
resource.v1.DeviceRequestAllocationResult: {enums: {skipNodeOperations: ["*", NodePrepareResources, NodeUnprepareResources]}}
resource.v1.DeviceToleration: {enums: {effect: [NoExecute, NoSchedule, None], operator: [Equal, Exists]}}
resource.v1.ResourceClaim: {required: []}
resource.v1.ResourceClaimTemplate: {required: []}
resource.v1.ResourceClaimTemplateSpec: {required: []}
resource.v1.ResourceSliceSpec: {enums: {skipNodeOperations: ["*", NodePrepareResources, NodeUnprepareResources]}}
storage.v1.CSIDriverSpec: {enums: {fsGroupPolicy: []}}
storage.v1.StorageClass: {enums: {reclaimPolicy: [Delete, Recycle, Retain]}}
storage.v1.StorageHealthCondition: {enums: {accessMode: [ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod], status: [StorageDegraded, StorageUnreachable], volumeMode: [Block, Filesystem]}}
