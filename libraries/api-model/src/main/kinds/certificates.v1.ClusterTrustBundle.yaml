group: certificates.k8s.io
version: v1
kind: ClusterTrustBundle
plural: clustertrustbundles
singular: clustertrustbundle
scope: Cluster
storage: clustertrustbundles
strategy: ClusterTrustBundleStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: SignerName, path: .spec.signerName, otherwise: <none>, description: The signer that the bundle belongs to}
selectableFields:
- {label: spec.signerName}
unpublished:
  ClusterTrustBundle:
    description: A cluster-wide set of X.509 root certificates. Every ServiceAccount can read it, and Pods can mount it in a projected volume.
    fields:
      spec: {number: 2, type: ClusterTrustBundleSpec, required: true, description: The certificates and their signer.}
  ClusterTrustBundleSpec:
    description: The content of a ClusterTrustBundle.
    fields:
      signerName: {number: 1, type: string, description: "The signer whose certificates these roots verify. Setting it requires the attest permission for the signer, and the object's name must then start with the signer's, as example.com:signer:NAME does for example.com/signer. Immutable."}
      trustBundle: {number: 2, type: string, required: true, description: "Distinct CA certificates in PEM format, without PEM headers."}
