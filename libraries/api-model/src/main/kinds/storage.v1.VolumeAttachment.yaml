group: storage.k8s.io
version: v1
kind: VolumeAttachment
plural: volumeattachments
showsDeleted: true
singular: volumeattachment
scope: Cluster
storage: volumeattachments
strategy: VolumeAttachmentStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Attacher, format: name, path: .spec.attacher, description: The driver that attaches the volume}
- {name: PV, path: .spec.source.persistentVolumeName, otherwise: "", description: The volume}
- {name: Node, path: .spec.nodeName, description: The node}
- {name: Attached, type: boolean, path: .status.attached, otherwise: false, description: Whether the volume is attached}
- {name: Age, computed: age, description: Time since creation}
