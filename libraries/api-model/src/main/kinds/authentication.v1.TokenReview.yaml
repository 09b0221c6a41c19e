group: authentication.k8s.io
version: v1
kind: TokenReview
model: V1TokenReview
plural: tokenreviews
singular: tokenreview
scope: Cluster
verbs: [create]
types:
  TokenReviewSpec:
    lists:
      audiences: atomic
  TokenReviewStatus:
    lists:
      audiences: atomic
