# A request or response body without a resource path of its own.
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
