# Fields of other releases than that of the published model. releases.yaml names their releases and gates.
group: storage.k8s.io
version: v1
unpublished:
  CSINode:
    fields:
      status: {number: 3, type: CSINodeStatus, description: The state of the Node's storage.}
  CSINodeStatus:
    description: The state of a Node's storage.
    fields:
      storageHealth: {number: 1, type: StorageHealth, list: {map: [name], merge: name}, description: The health of each CSI driver's backend. Alpha.}
  StorageHealth:
    description: The health of one CSI driver's backend.
    fields:
      name: {number: 1, type: string, required: true, description: The name of the driver.}
      healthConditions: {number: 2, type: StorageHealthCondition, list: atomic, description: The problems that the driver reports.}
  StorageHealthCondition:
    description: A problem of a storage backend.
    fields:
      status: {number: 1, type: string, required: true, description: StorageUnreachable or StorageDegraded.}
      reason: {number: 2, type: string, required: true, description: The cause in CamelCase.}
      message: {number: 3, type: string, description: The details for people.}
      accessMode: {number: 4, type: string, pointer: true, description: "The affected access mode, if not all are affected."}
      volumeMode: {number: 5, type: string, pointer: true, description: "The affected volume mode, if not both are affected."}
      lastTransitionTime: {number: 6, type: meta.v1.Time, description: When the problem began.}
