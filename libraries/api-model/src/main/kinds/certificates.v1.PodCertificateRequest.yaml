group: certificates.k8s.io
version: v1
kind: PodCertificateRequest
plural: podcertificaterequests
singular: podcertificaterequest
scope: Namespaced
storage: podcertificaterequests
strategy: PodCertificateRequestStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: PodName, path: .spec.podName, description: The Pod that mounts the certificate}
- {name: ServiceAccountName, path: .spec.serviceAccountName, description: The Pod's ServiceAccount}
- {name: NodeName, path: .spec.nodeName, description: The Pod's Node}
- {name: SignerName, path: .spec.signerName, description: The requested signer}
- {name: State, computed: podCertificateState, description: "Pending, Issued, Denied or Failed"}
- {name: UnverifiedUserAnnotations, computed: podCertificateAnnotations, description: The data for the signer}
selectableFields:
- {label: spec.signerName}
- {label: spec.podName}
- {label: spec.nodeName}
unpublished:
  PodCertificateRequest:
    description: A kubelet's request to a signer for the certificate of a podCertificate projected volume.
    fields:
      spec: {number: 2, type: PodCertificateRequestSpec, required: true, description: The request. Immutable.}
      status: {number: 3, type: PodCertificateRequestStatus, description: The signer's response.}
  PodCertificateRequestSpec:
    description: The Pod and the key for which a certificate is requested.
    fields:
      signerName: {number: 1, type: string, required: true, description: The signer that is to issue the certificate.}
      podName: {number: 2, type: string, required: true, description: The name of the Pod that mounts the certificate.}
      podUID: {number: 3, type: string, required: true, description: The UID of the Pod.}
      serviceAccountName: {number: 4, type: string, required: true, description: The name of the Pod's ServiceAccount.}
      serviceAccountUID: {number: 5, type: string, required: true, description: The UID of the Pod's ServiceAccount.}
      nodeName: {number: 6, type: string, required: true, description: The name of the Pod's Node.}
      nodeUID: {number: 7, type: string, required: true, description: The UID of the Pod's Node.}
      maxExpirationSeconds: {number: 8, type: int32, pointer: true, default: 86400, description: "The longest lifetime that the certificate may have, from one hour to 91 days. The default is one day, which is also the limit for kubernetes.io signers."}
      unverifiedUserAnnotations: {number: 11, type: string, shape: map, description: Data from the Pod's author for the signer. Keys must have a domain prefix.}
      stubPKCS10Request: {number: 12, type: bytes, required: true, description: "A DER-encoded PKCS #10 request that carries the public key. The API server verifies its signature. The key must be RSA with 3072 or 4096 bits, ECDSA on P-256, P-384 or P-521, or Ed25519."}
  PodCertificateRequestStatus:
    description: The outcome of a PodCertificateRequest. It cannot change once it is set.
    fields:
      conditions: {number: 1, type: meta.v1.Condition, list: {map: [type], merge: type}, description: "At most one of Issued, Denied and Failed, with the status True."}
      certificateChain: {number: 2, type: string, description: "The issued certificate in PEM format, followed by any intermediate certificates."}
      notBefore: {number: 4, type: meta.v1.Time, pointer: true, description: The start of the certificate's validity.}
      beginRefreshAt: {number: 5, type: meta.v1.Time, pointer: true, description: When the kubelet should request the next certificate.}
      notAfter: {number: 6, type: meta.v1.Time, pointer: true, description: The end of the certificate's validity.}
