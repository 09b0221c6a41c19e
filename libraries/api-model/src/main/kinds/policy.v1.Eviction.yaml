# A request or response body without a resource path of its own.
group: policy
version: v1
kind: Eviction
scope: Namespaced
verbs: []
