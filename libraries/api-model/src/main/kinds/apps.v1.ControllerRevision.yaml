group: apps
version: v1
kind: ControllerRevision
plural: controllerrevisions
singular: controllerrevision
scope: Namespaced
storage: controllerrevisions
strategy: ControllerRevisionStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Controller, computed: controllerOwner, description: The controller that owns it}
- {name: Revision, path: .revision, description: Number of the revision}
- {name: Age, computed: age, description: Time since creation}
types:
  ControllerRevision:
    refs: {data: RawExtension}
