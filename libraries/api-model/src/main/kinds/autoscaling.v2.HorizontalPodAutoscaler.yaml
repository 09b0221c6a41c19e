group: autoscaling
version: v2
kind: HorizontalPodAutoscaler
plural: horizontalpodautoscalers
singular: horizontalpodautoscaler
shortNames: [hpa]
categories: [all]
scope: Namespaced
storage: horizontalpodautoscalers
strategy: HorizontalPodAutoscalerStrategy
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
    lists:
      metrics: atomic
    defaults: {minReplicas: 1}
  HorizontalPodAutoscalerStatus:
    lists:
      conditions: {map: [type], merge: type}
      currentMetrics: atomic
  MetricSpec:
    enums: {type: [ContainerResource, External, Object, Pods, Resource]}
  HPAScalingRules:
    keptWhenEmpty: [policies]
    lists:
      policies: atomic
    enums: {selectPolicy: [Disabled, Max, Min]}
  HPAScalingPolicy:
    enums: {type: [Percent, Pods]}
  MetricTarget:
    enums: {type: [AverageValue, Utilization, Value]}
unpublished:
  HorizontalPodAutoscalerCondition:
    fields:
      observedGeneration: {number: 6, type: int64, pointer: true, description: The generation of the autoscaler for which the condition was set.}
