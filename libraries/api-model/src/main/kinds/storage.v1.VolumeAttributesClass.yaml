group: storage.k8s.io
version: v1
kind: VolumeAttributesClass
plural: volumeattributesclasses
showsDeleted: true
singular: volumeattributesclass
shortNames: [vac]
scope: Cluster
storage: volumeattributesclasses
strategy: VolumeAttributesClassStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: DriverName, path: .driverName, description: The driver that the attributes are for}
- {name: Age, computed: age, description: Time since creation}
