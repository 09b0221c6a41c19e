group: resource.k8s.io
version: v1
kind: ResourceClaim
model: ResourceV1ResourceClaim
plural: resourceclaims
showsDeleted: true
singular: resourceclaim
scope: Namespaced
storage: resourceclaims
strategy: ResourceClaimStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: State, computed: resourceClaimState, description: Whether devices are allocated and in use}
- {name: Age, computed: age, description: Time since creation}
types:
  DeviceToleration:
    publishedDefaults: {operator: Equal}
  ResourceClaimStatus:
    lists:
      devices: {map: [driver, device, pool, shareID]}
      reservedFor: {map: [uid], merge: uid}
  DeviceClaim:
    lists:
      config: atomic
      constraints: atomic
      requests: atomic
  AllocatedDeviceStatus:
    lists:
      conditions: {map: [type]}
    refs: {data: RawExtension}
  DeviceClaimConfiguration:
    lists:
      requests: atomic
  DeviceConstraint:
    lists:
      requests: atomic
  DeviceRequest:
    lists:
      firstAvailable: atomic
  DeviceAllocationResult:
    lists:
      config: atomic
      results: atomic
  NetworkDeviceData:
    lists:
      ips: atomic
  ExactDeviceRequest:
    lists:
      selectors: atomic
      tolerations: atomic
    defaults: {allocationMode: ExactCount}
    enums: {allocationMode: [All, ExactCount]}
  DeviceSubRequest:
    lists:
      selectors: atomic
      tolerations: atomic
    defaults: {allocationMode: ExactCount}
    enums: {allocationMode: [All, ExactCount]}
  DeviceAllocationConfiguration:
    lists:
      requests: atomic
  DeviceRequestAllocationResult:
    lists:
      bindingConditions: atomic
      bindingFailureConditions: atomic
      tolerations: atomic
