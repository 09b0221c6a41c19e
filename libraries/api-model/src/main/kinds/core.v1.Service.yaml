group: ""
version: v1
kind: Service
plural: services
singular: service
shortNames: [svc]
categories: [all]
scope: Namespaced
storage: services/specs
showsDeleted: true
strategy: ServiceStrategy
subresources:
  proxy: {kind: ServiceProxyOptions, verbs: [create, delete, get, patch, update]}
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Type, path: .spec.type, description: How the service is reached}
- {name: Cluster-IP, computed: serviceClusterIp, description: Address inside the cluster}
- {name: External-IP, computed: serviceExternalIp, description: Address outside the cluster}
- {name: Port(s), computed: servicePorts, description: Ports and node ports}
- {name: Age, computed: age, description: Time since creation}
- {name: Selector, priority: 1, computed: serviceSelector, description: Labels of the pods behind it}
selectableFields:
- {label: spec.clusterIP}
- {label: spec.type}
types:
  ServiceSpec:
    lists:
      clusterIPs: atomic
      externalIPs: atomic
      ipFamilies: atomic
      loadBalancerSourceRanges: atomic
      ports: {map: [port, protocol], merge: port}
    maps: {selector: atomic}
    defaults: {sessionAffinity: None, type: ClusterIP}
    enums:
      sessionAffinity: [ClientIP, None]
      type: [ClusterIP, ExternalName, LoadBalancer, NodePort]
      externalTrafficPolicy: [Cluster, Local]
      internalTrafficPolicy: [Cluster, Local]
      ipFamilyPolicy: [PreferDualStack, RequireDualStack, SingleStack]
  ServiceStatus:
    lists:
      conditions: {map: [type], merge: type}
  ServicePort:
    publishedDefaults: {protocol: TCP}
    enums: {protocol: [SCTP, TCP, UDP]}
  LoadBalancerStatus:
    lists:
      ingress: atomic
  LoadBalancerIngress:
    lists:
      ports: atomic
