group: networking.k8s.io
version: v1
kind: Ingress
plural: ingresses
singular: ingress
shortNames: [ing]
scope: Namespaced
storage: ingress
strategy: IngressStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Class, path: .spec.ingressClassName, otherwise: <none>, description: The IngressClass that serves it}
- {name: Hosts, computed: ingressHosts, description: Hosts that its rules are about}
- {name: Address, computed: ingressAddress, description: Where the load balancer is reached}
- {name: Ports, computed: ingressPorts, description: Ports of the load balancer}
- {name: Age, computed: age, description: Time since creation}
types:
  IngressSpec:
    lists:
      rules: atomic
      tls: atomic
  IngressTLS:
    lists:
      hosts: atomic
  IngressLoadBalancerStatus:
    lists:
      ingress: atomic
  HTTPIngressRuleValue:
    lists:
      paths: atomic
  IngressLoadBalancerIngress:
    lists:
      ports: atomic
  ServiceBackendPort: {atomic: true}
  HTTPIngressPath:
    enums: {pathType: [Exact, ImplementationSpecific, Prefix]}
