group: apps
version: v1
kind: Deployment
plural: deployments
singular: deployment
shortNames: [deploy]
categories: [all]
scope: Namespaced
storage: deployments
strategy: DeploymentStrategy
subresources:
  scale: {replicas: spec.replicas, current: status.replicas, selector: spec.selector}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Ready, computed: deploymentReady, description: Pods that are ready of those wanted}
- {name: Up-to-date, computed: updatedReplicas, description: Pods of the newest template}
- {name: Available, computed: availableReplicas, description: Pods ready for minReadySeconds}
- {name: Age, computed: age, description: Time since creation}
- {name: Containers, priority: 1, computed: containerNames, description: Names of the containers}
- {name: Images, priority: 1, computed: containerImages, description: Images of the containers}
- {name: Selector, priority: 1, computed: labelSelector, description: Labels of the pods}
types:
  DeploymentSpec:
    maps: {strategy: {retainKeys: true}}
    defaults: {replicas: 1, strategy: {}, revisionHistoryLimit: 10, progressDeadlineSeconds: 600}
  DeploymentStatus:
    lists:
      conditions: {map: [type], merge: type}
  DeploymentStrategy:
    defaults: {type: RollingUpdate}
    enums: {type: [Recreate, RollingUpdate]}
