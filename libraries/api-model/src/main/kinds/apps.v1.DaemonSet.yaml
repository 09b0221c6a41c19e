group: apps
version: v1
kind: DaemonSet
plural: daemonsets
singular: daemonset
shortNames: [ds]
categories: [all]
scope: Namespaced
storage: daemonsets
strategy: DaemonSetStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Desired, type: integer, path: .status.desiredNumberScheduled, otherwise: 0, description: Nodes that should run the pod}
- {name: Current, type: integer, path: .status.currentNumberScheduled, otherwise: 0, description: Nodes that run the pod and should}
- {name: Ready, type: integer, path: .status.numberReady, otherwise: 0, description: Nodes whose pod is ready}
- {name: Up-to-date, type: integer, path: .status.updatedNumberScheduled, otherwise: 0, description: Nodes with a pod of the newest template}
- {name: Available, type: integer, path: .status.numberAvailable, otherwise: 0, description: Nodes whose pod is ready for minReadySeconds}
- {name: Node Selector, computed: templateNodeSelector, description: Labels of the nodes}
- {name: Age, computed: age, description: Time since creation}
- {name: Containers, priority: 1, computed: containerNames, description: Names of the containers}
- {name: Images, priority: 1, computed: containerImages, description: Images of the containers}
- {name: Selector, priority: 1, computed: labelSelector, description: Labels of the pods}
types:
  DaemonSetSpec:
    defaults: {revisionHistoryLimit: 10, updateStrategy: {}}
  DaemonSetStatus:
    lists:
      conditions: {map: [type], merge: type}
  DaemonSetUpdateStrategy:
    defaults: {type: RollingUpdate}
    enums: {type: [OnDelete, RollingUpdate]}
