group: networking.k8s.io
version: v1
kind: NetworkPolicy
plural: networkpolicies
singular: networkpolicy
shortNames: [netpol]
scope: Namespaced
storage: networkpolicies
strategy: NetworkPolicyStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Pod-Selector, computed: networkPolicyPods, description: Labels of the pods that it is about}
- {name: Age, computed: age, description: Time since creation}
types:
  NetworkPolicySpec:
    lists:
      egress: atomic
      ingress: atomic
      policyTypes: atomic
  NetworkPolicyEgressRule:
    lists:
      ports: atomic
      to: atomic
  NetworkPolicyIngressRule:
    lists:
      from: atomic
      ports: atomic
  NetworkPolicyPort:
    defaults: {protocol: TCP}
    enums: {protocol: [SCTP, TCP, UDP]}
  IPBlock:
    lists:
      except: atomic
