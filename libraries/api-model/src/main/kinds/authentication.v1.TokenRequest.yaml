# A body that no path of its own serves.
group: authentication.k8s.io
version: v1
kind: TokenRequest
model: AuthenticationV1TokenRequest
scope: Namespaced
verbs: []
types:
  TokenRequestSpec:
    lists:
      audiences: atomic
