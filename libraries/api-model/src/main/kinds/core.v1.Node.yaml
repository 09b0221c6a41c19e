group: ""
version: v1
kind: Node
plural: nodes
singular: node
shortNames: ["no"]
scope: Cluster
storage: minions
strategy: NodeStrategy
subresources:
  proxy: {kind: NodeProxyOptions, verbs: [create, delete, get, patch, update]}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Status, computed: nodeStatus, description: Whether the node is ready and takes pods}
- {name: Roles, computed: nodeRoles, description: Roles by the node-role labels}
- {name: Age, computed: age, description: Time since creation}
- {name: Version, path: .status.nodeInfo.kubeletVersion, description: Version of the node agent}
- {name: Internal-IP, priority: 1, computed: nodeInternalIp, description: Address inside the cluster}
- {name: External-IP, priority: 1, computed: nodeExternalIp, description: Address outside the cluster}
- {name: OS-Image, priority: 1, computed: nodeOsImage, description: Operating system}
- {name: Kernel-Version, removed: "1.36", priority: 1, computed: nodeKernel, description: Kernel}
- {name: Kernel-Version, since: "1.36", priority: 1, computed: nodeKernelAndArchitecture, description: Kernel}
- {name: Container-Runtime, priority: 1, computed: nodeRuntime, description: Container runtime and its version}
selectableFields:
- {label: spec.unschedulable, otherwise: "false"}
types:
  NodeSpec:
    lists:
      podCIDRs: {type: set, merge: true}
      taints: atomic
  NodeStatus:
    lists:
      addresses: {map: [type], merge: type}
      conditions: {map: [type], merge: type}
      declaredFeatures: atomic
      images: atomic
      runtimeHandlers: atomic
      volumesAttached: atomic
      volumesInUse: atomic
  Taint:
    enums: {effect: [NoExecute, NoSchedule, PreferNoSchedule]}
  ContainerImage:
    lists:
      names: atomic
