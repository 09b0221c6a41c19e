group: authentication.k8s.io
version: v1
kind: SelfSubjectReview
model: V1SelfSubjectReview
plural: selfsubjectreviews
singular: selfsubjectreview
scope: Cluster
verbs: [create]
types:
  UserInfo:
    lists:
      groups: atomic
