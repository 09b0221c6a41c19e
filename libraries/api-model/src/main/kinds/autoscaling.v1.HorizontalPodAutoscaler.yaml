# Stored as autoscaling/v2. Fields that v1 lacks are kept in annotations.
group: autoscaling
version: v1
kind: HorizontalPodAutoscaler
plural: horizontalpodautoscalers
singular: horizontalpodautoscaler
shortNames: [hpa]
categories: [all]
scope: Namespaced
storage: horizontalpodautoscalers
strategy: HorizontalPodAutoscalerV1Strategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Reference, computed: autoscalerReference, description: What is scaled}
- {name: Targets, computed: autoscalerTargets, description: Current and wanted metrics}
- {name: MinPods, computed: autoscalerMinimum, description: The fewest replicas}
- {name: MaxPods, path: .spec.maxReplicas, otherwise: 0, description: The most replicas}
- {name: Replicas, path: .status.currentReplicas, otherwise: 0, description: Replicas now}
- {name: Age, computed: age, description: Time since creation}
types:
  HorizontalPodAutoscalerSpec:
    defaults: {minReplicas: 1}
  CrossVersionObjectReference: {atomic: true}
