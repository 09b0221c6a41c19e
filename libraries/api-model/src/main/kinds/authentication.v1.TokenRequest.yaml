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
unpublished:
  TokenRequestSpec:
    fields:
      attestations: {number: 5, type: AttestationValue, shape: map, description: "The claims that the token is to attest, by name. Alpha."}
  AttestationValue:
    wrapsStrings: true
