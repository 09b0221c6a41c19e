# Fields of other releases than that of the published model. releases.yaml names their releases and gates.
group: batch
version: v1
unpublished:
  JobSpec:
    fields:
      scheduling: {number: 17, type: JobSchedulingConfiguration, pointer: true, description: Schedules the Job's Pods as a group. Alpha.}
  JobSchedulingConfiguration:
    description: How the Pods of a Job are scheduled as a group.
    fields:
      schedulingPolicy: {number: 1, type: scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy, pointer: true, description: Whether the Pods start one by one or together.}
      schedulingConstraints: {number: 2, type: scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints, pointer: true, description: Where the group may be placed.}
      disruptionMode: {number: 3, type: scheduling.v1alpha3.WorkloadPodGroupDisruptionMode, pointer: true, description: Whether the Pods are disrupted one by one or together.}
      resourceClaims: {number: 4, type: scheduling.v1alpha3.WorkloadPodGroupResourceClaim, list: {map: [name], merge: name}, description: The ResourceClaims that the Pods share.}
