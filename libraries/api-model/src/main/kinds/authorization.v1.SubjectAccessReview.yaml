group: authorization.k8s.io
version: v1
kind: SubjectAccessReview
model: V1SubjectAccessReview
plural: subjectaccessreviews
singular: subjectaccessreview
scope: Cluster
verbs: [create]
