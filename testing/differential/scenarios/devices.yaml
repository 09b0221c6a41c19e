observe: [claim, pod]
scenarios:
  a claim from a template is allocated and deleted with its Pod:
  - create deviceclass $ns
  - create resourceslice $ns
  - create claimtemplate t
  - create pod a: &fromTemplate {spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: t}], nodeName: null, schedulingGates: [{name: example.com/wait}]}}
  - merge pod a: {spec: {schedulingGates: null}}
  - succeed pod a
  a shared claim is deallocated after its last Pod:
  - create deviceclass $ns
  - create resourceslice $ns
  - create claim c
  - create pending a: &shared {spec: {resourceClaims: [{name: gpu, resourceClaimName: c}]}}
  - create pending b: *shared
  - reap pod a
  - reap pod b
  a second claim waits for the device:
  - create deviceclass $ns
  - create resourceslice $ns
  - create claim c,d
  - create pending a: *shared
  - create pending b: {spec: {resourceClaims: [{name: gpu, resourceClaimName: d}]}}
  - reap pod a
  a template is missing:
  - create pod a: *fromTemplate
  a claim in use is protected:
  - create deviceclass $ns
  - create resourceslice $ns
  - create claim c
  - create pending a: *shared
  - delete claim c
  - reap pod a
  a selector that fails stops scheduling:
  - create deviceclass $ns
  - create resourceslice $ns
  - create claim c: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: $ns, selectors: [{cel: {expression: "device.attributes['a.example.com'].b"}}]}}]}}}
  - create pending a: *shared
  claims share the capacity of a device:
  - create deviceclass $ns
  - create resourceslice $ns: {spec: {devices: [{name: gpu, allowMultipleAllocations: true, capacity: {memory: {value: 8Gi, requestPolicy: {default: 1Gi, validRange: {min: 1Gi, step: 1Gi}}}}}]}}
  - create claim c,d,e: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: $ns, capacity: {requests: {memory: 3500Mi}}}}]}}}
  - create pending a: *shared
  - create pending b: {spec: {resourceClaims: [{name: gpu, resourceClaimName: d}]}}
  - create pending c: {spec: {resourceClaims: [{name: gpu, resourceClaimName: e}]}}
  - reap pod a
  a Pod waits for the binding conditions of its device:
  - create deviceclass $ns
  - create resourceslice $ns: {spec: {devices: [{name: gpu, bindsToNode: true, bindingConditions: [Attached], bindingFailureConditions: [Broken]}]}}
  - create claim c
  - create pending a busy=true: *shared
  - status claim c wait=6s: {devices: [{driver: $ns.example.com, pool: $ns, device: gpu, conditions: [{type: Attached, status: "True", reason: Done, message: done, lastTransitionTime: $now}]}]}
