group: resource.k8s.io
version: v1
kind: DeviceClass
plural: deviceclasses
showsDeleted: true
singular: deviceclass
scope: Cluster
storage: deviceclasses
strategy: GenerationStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Age, computed: age, description: Time since creation}
types:
  DeviceClassSpec:
    lists:
      config: atomic
      selectors: atomic
  OpaqueDeviceConfiguration:
    refs: {parameters: RawExtension}
