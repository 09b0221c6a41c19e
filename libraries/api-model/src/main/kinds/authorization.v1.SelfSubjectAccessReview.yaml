group: authorization.k8s.io
version: v1
kind: SelfSubjectAccessReview
model: V1SelfSubjectAccessReview
plural: selfsubjectaccessreviews
singular: selfsubjectaccessreview
scope: Cluster
verbs: [create]
