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
