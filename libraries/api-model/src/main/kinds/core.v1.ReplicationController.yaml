group: ""
version: v1
kind: ReplicationController
plural: replicationcontrollers
singular: replicationcontroller
shortNames: [rc]
categories: [all]
scope: Namespaced
storage: controllers
strategy: ReplicationControllerStrategy
subresources:
  scale: {replicas: spec.replicas, current: status.replicas, selector: spec.selector}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Desired, type: integer, computed: desiredReplicas, description: Pods wanted}
- {name: Current, type: integer, computed: currentReplicas, description: Pods that exist}
- {name: Ready, type: integer, computed: readyReplicas, description: Pods that are ready}
- {name: Age, computed: age, description: Time since creation}
- {name: Containers, priority: 1, computed: containerNames, description: Names of the containers}
- {name: Images, priority: 1, computed: containerImages, description: Images of the containers}
- {name: Selector, priority: 1, computed: labelSelector, description: Labels of the pods}
selectableFields:
- {label: status.replicas, otherwise: "0"}
types:
  ReplicationControllerSpec:
    maps: {selector: atomic}
    publishedDefaults: {replicas: 1}
  ReplicationControllerStatus:
    lists:
      conditions: {map: [type], merge: type}
