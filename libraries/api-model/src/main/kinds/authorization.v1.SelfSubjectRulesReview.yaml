group: authorization.k8s.io
version: v1
kind: SelfSubjectRulesReview
model: V1SelfSubjectRulesReview
plural: selfsubjectrulesreviews
singular: selfsubjectrulesreview
scope: Cluster
verbs: [create]
types:
  SubjectRulesReviewStatus:
    lists:
      nonResourceRules: atomic
      resourceRules: atomic
  NonResourceRule:
    lists:
      nonResourceURLs: atomic
      verbs: atomic
  ResourceRule:
    lists:
      apiGroups: atomic
      resourceNames: atomic
      resources: atomic
      verbs: atomic
