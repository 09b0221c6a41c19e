group: authorization.k8s.io
version: v1
kind: LocalSubjectAccessReview
model: V1LocalSubjectAccessReview
plural: localsubjectaccessreviews
singular: localsubjectaccessreview
scope: Namespaced
verbs: [create]
types:
  SubjectAccessReviewSpec:
    lists:
      groups: atomic
  FieldSelectorAttributes:
    lists:
      requirements: atomic
  LabelSelectorAttributes:
    lists:
      requirements: atomic
