group: meta
version: v1
types:
  ObjectMeta:
    lists:
      finalizers: {type: set, merge: true}
      managedFields: atomic
      ownerReferences: {map: [uid], merge: uid}
  LabelSelector:
    atomic: true
    lists:
      matchExpressions: atomic
  DeleteOptions:
    lists:
      dryRun: atomic
  APIGroup:
    lists:
      serverAddressByClientCIDRs: atomic
      versions: atomic
  APIGroupList:
    lists:
      groups: atomic
  APIResourceList:
    lists:
      resources: atomic
  APIVersions:
    lists:
      serverAddressByClientCIDRs: atomic
      versions: atomic
  WatchEvent:
    refs: {object: RawExtension}
  FieldSelectorRequirement:
    lists:
      values: atomic
  LabelSelectorRequirement:
    lists:
      values: atomic
  ManagedFieldsEntry:
    refs: {fieldsV1: FieldsV1}
  OwnerReference: {atomic: true}
  StatusDetails:
    lists:
      causes: atomic
  APIResource:
    lists:
      categories: atomic
      shortNames: atomic
  ListMeta: {}
  Condition: {}
  Preconditions: {}
  GroupVersionForDiscovery: {}
  StatusCause: {}
  ServerAddressByClientCIDR: {}
  Time:
    schema:
      description: "A point in time as RFC 3339, in seconds."
      type: string
      format: date-time
  MicroTime:
    schema:
      description: "A point in time as RFC 3339, in microseconds."
      type: string
      format: date-time
  FieldsV1:
    schema:
      description: "A set of fields as a trie in JSON, see structured-merge-diff."
      type: object
      x-kubernetes-preserve-unknown-fields: true
  Patch:
    schema:
      description: "The body of a PATCH; its form is that of the request's content type."
      type: object
