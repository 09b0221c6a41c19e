group: networking.k8s.io
version: v1
kind: IPAddress
plural: ipaddresses
singular: ipaddress
shortNames: [ip]
scope: Cluster
storage: ipaddresses
strategy: IpAddressStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: ParentRef, computed: addressParent, description: The object that has the address}
