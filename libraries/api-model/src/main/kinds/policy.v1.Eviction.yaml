# A body that no path of its own serves.
group: policy
version: v1
kind: Eviction
scope: Namespaced
verbs: []
