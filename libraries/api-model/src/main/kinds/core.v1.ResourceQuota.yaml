group: ""
version: v1
kind: ResourceQuota
plural: resourcequotas
singular: resourcequota
shortNames: [quota]
scope: Namespaced
storage: resourcequotas
showsDeleted: true
strategy: ResourceQuotaStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Request, computed: quotaRequests, description: Requests used of those allowed}
- {name: Limit, computed: quotaLimits, description: Limits used of those allowed}
- {name: Age, computed: age, description: Time since creation}
types:
  ResourceQuotaSpec:
    lists:
      scopes: atomic
  ScopeSelector:
    atomic: true
    lists:
      matchExpressions: atomic
  ScopedResourceSelectorRequirement:
    lists:
      values: atomic
    enums:
      operator: [DoesNotExist, Exists, In, NotIn]
      scopeName: [BestEffort, CrossNamespacePodAffinity, NotBestEffort, NotTerminating, PriorityClass, Terminating, VolumeAttributesClass]
