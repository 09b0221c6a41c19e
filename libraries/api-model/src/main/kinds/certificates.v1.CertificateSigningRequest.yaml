group: certificates.k8s.io
version: v1
kind: CertificateSigningRequest
plural: certificatesigningrequests
singular: certificatesigningrequest
shortNames: [csr]
scope: Cluster
storage: certificatesigningrequests
strategy: CertificateSigningRequestStrategy
subresources:
  approval: {}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Age, computed: age, description: Time since creation}
- {name: SignerName, path: .spec.signerName, otherwise: <none>, description: Who is to sign}
- {name: Requestor, path: .spec.username, otherwise: "", description: The user who asked}
- {name: RequestedDuration, computed: requestDuration, description: How long the certificate is to last}
- {name: Condition, computed: requestCondition, description: What became of the request}
selectableFields:
- {label: spec.signerName}
types:
  CertificateSigningRequestSpec:
    lists:
      groups: atomic
      usages: atomic
  CertificateSigningRequestStatus:
    lists:
      conditions: {map: [type]}
