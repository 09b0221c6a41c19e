# Fields of other releases than that of the published model. releases.yaml names their releases and gates.
group: resource.k8s.io
version: v1
unpublished:
  ResourceSliceSpec:
    fields:
      partitionTypeAttribute: {number: 9, type: string, pointer: true, description: The device attribute that names each partition's type. Alpha.}
      skipNodeOperations: {number: 10, type: string, list: set, description: The kubelet's calls to the driver that these devices do not need. Alpha.}
  DeviceRequestAllocationResult:
    fields:
      skipNodeOperations: {number: 11, type: string, list: set, description: The kubelet's calls to the driver that this device does not need. Alpha.}
  Device:
    fields:
      nodeAllocatableResources: {number: 14, type: NodeAllocatableResource, shape: map, description: "The Node resources that allocating the device uses, by name. Alpha."}
  NodeAllocatableResource:
    description: How a device uses one Node resource.
    fields:
      mapping: {number: 3, type: NodeAllocatableMapping, pointer: true, description: Set if the device represents the resource.}
      overhead: {number: 4, type: NodeAllocatableOverhead, pointer: true, description: Set if using the device costs some of the resource.}
  NodeAllocatableMapping:
    description: Converts an allocation to an amount of a Node resource.
    fields:
      capacityKey: {number: 1, type: string, pointer: true, description: The device capacity whose consumption counts.}
      capacityMultiplier: {number: 2, type: resource.Quantity, pointer: true, description: The amount for each unit of consumed capacity.}
      deviceMultiplier: {number: 3, type: resource.Quantity, pointer: true, description: The amount for each allocated device.}
  NodeAllocatableOverhead:
    description: The cost of using a device in a Node resource.
    fields:
      perPod: {number: 1, type: resource.Quantity, pointer: true, description: The amount for each Pod.}
      perContainer: {number: 2, type: resource.Quantity, pointer: true, description: The amount for each container that uses the device.}
  DeviceCounterConsumption:
    fields:
      compatibilityGroups: {number: 3, type: string, list: atomic, description: Devices that consume from the counter set can be allocated together only if they share a group. Alpha.}
  ExactDeviceRequest:
    fields:
      derivedAttributes: {number: 8, type: DeviceDerivedAttribute, list: atomic, description: Attributes that are computed for the constraints of the claim. Alpha.}
  DeviceSubRequest:
    fields:
      derivedAttributes: {number: 8, type: DeviceDerivedAttribute, list: atomic, description: Attributes that are computed for the constraints of the claim. Alpha.}
  DeviceDerivedAttribute:
    description: An attribute that is computed for each device.
    fields:
      name: {number: 1, type: string, required: true, description: "The name, with its domain."}
      expression: {number: 2, type: string, required: true, description: The CEL expression that computes the value.}
