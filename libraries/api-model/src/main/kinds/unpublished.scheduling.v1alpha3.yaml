# The types of an alpha API version that Jobs refer to. The version itself is not served.
package: io.k8s.api.scheduling.v1alpha3
unpublished:
  WorkloadPodGroupSchedulingPolicy:
    description: How a group of Pods is scheduled. Exactly one field is set.
    fields:
      basic: {number: 1, type: WorkloadPodGroupBasicSchedulingPolicy, pointer: true, description: Schedules each Pod by itself.}
      gang: {number: 2, type: WorkloadPodGroupGangSchedulingPolicy, pointer: true, description: Schedules the Pods together or not at all.}
  WorkloadPodGroupBasicSchedulingPolicy:
    description: Schedules each Pod by itself.
  WorkloadPodGroupGangSchedulingPolicy:
    description: Schedules Pods together or not at all.
    fields:
      minCount: {number: 1, type: int32, pointer: true, description: The number of Pods that must fit.}
  WorkloadPodGroupSchedulingConstraints:
    description: Where a group of Pods may be placed.
    fields:
      topology: {number: 1, type: TopologyConstraint, list: atomic, description: The topology domains that all Pods must share.}
  TopologyConstraint:
    description: Requires all Pods of a group to run in one topology domain.
    fields:
      key: {number: 1, type: string, required: true, description: The Node label that defines the domains.}
  WorkloadPodGroupDisruptionMode:
    description: How a group of Pods is disrupted. Exactly one field is set.
    fields:
      single: {number: 1, type: WorkloadPodGroupSingleDisruptionMode, pointer: true, description: Disrupts each Pod by itself.}
      all: {number: 2, type: WorkloadPodGroupAllDisruptionMode, pointer: true, description: Disrupts all Pods together.}
  WorkloadPodGroupSingleDisruptionMode:
    description: Disrupts each Pod by itself.
  WorkloadPodGroupAllDisruptionMode:
    description: Disrupts all Pods together.
  WorkloadPodGroupResourceClaim:
    description: A ResourceClaim that a group of Pods shares.
    fields:
      name: {number: 1, type: string, required: true, description: The name by which the Pods refer to the claim.}
      resourceClaimName: {number: 2, type: string, pointer: true, description: An existing ResourceClaim.}
      resourceClaimTemplateName: {number: 3, type: string, pointer: true, description: The template from which the claim is created.}
