group: meta
version: v1
unpublished:
  GroupResource:
    description: A resource in any of its versions.
    fields:
      group: {number: 1, type: string, required: true, description: The API group; empty for the core group.}
      resource: {number: 2, type: string, required: true, description: "The plural name, such as secrets."}
