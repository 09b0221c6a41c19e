group: ""
version: v1
kind: ComponentStatus
plural: componentstatuses
singular: componentstatus
shortNames: [cs]
scope: Cluster
verbs: [get, list]
strategy: ComponentStatusStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Status, computed: componentStatus, description: Whether the component is healthy}
- {name: Message, computed: componentMessage, description: What the component said of itself}
- {name: Error, computed: componentError, description: Why the component could not be asked}
types:
  ComponentStatus:
    lists:
      conditions: {map: [type], merge: type}
