group: runtime
version: ""
types:
  RawExtension:
    schema:
      description: "An object of any kind, kept as it is."
      type: object
      x-kubernetes-preserve-unknown-fields: true
