Service/cluster-ip:
  object:
    spec: {selector: {app: a}, ports: [{name: a, port: 80}]}
  status: {loadBalancer: {}}
  related:
  - /spec/type: [NodePort, LoadBalancer, ExternalName]
    /spec/clusterIP: [None, 10.96.0.200, 10.0.0.1]
    /spec/clusterIPs: [[None], [10.96.0.201], [None, 10.96.0.200]]
    /spec/externalName: [a.b.]
    /spec/externalIPs: [[192.0.2.1], [127.0.0.1], [192.0.2.01]]
    /spec/externalTrafficPolicy: [Local]
    /spec/ipFamilies: [[IPv4], [IPv6], [IPv4, IPv6]]
    /spec/ipFamilyPolicy: [PreferDualStack, RequireDualStack]
    /spec/sessionAffinity: [ClientIP]
    /spec/sessionAffinityConfig: [{clientIP: {timeoutSeconds: 5}}]
    /spec/selector: [null]
    /spec/loadBalancerSourceRanges: [[10.0.0.0/8], [" 10.0.0.1/8"]]
    /spec/loadBalancerIP: [192.0.2.1]
    /spec/ports: [[], [{name: a, port: 53}, {name: b, port: 53, protocol: UDP}], [{port: 1}, {port: 2}]]
  - /spec/trafficDistribution: [PreferClose, PreferSameZone, PreferSameNode]
  - /metadata/name: [1a]
  - /metadata/annotations:
    - {service.kubernetes.io/topology-aware-hints: auto}
    - {service.kubernetes.io/topology-aware-hints: auto, service.kubernetes.io/topology-mode: Disabled}
    - {service.beta.kubernetes.io/load-balancer-source-ranges: b}

Service/load-balancer:
  object:
    spec:
      type: LoadBalancer
      externalTrafficPolicy: Local
      healthCheckNodePort: 30081
      loadBalancerClass: example.com/a
      sessionAffinity: ClientIP
      sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}
      ports: [{name: a, port: 80, nodePort: 30080}]
  status: {loadBalancer: {ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: TCP}]}]}}
  related:
  - /spec/ports:
    - [{name: a, port: 53, nodePort: 30053}, {name: b, port: 53, protocol: UDP, nodePort: 30053}]
    - [{name: a, port: 53, nodePort: 30053}, {name: b, port: 54, nodePort: 30053}]
    - [{port: 10250}]
  - /status/loadBalancer/ingress/0/hostname: [192.0.2.1]

Service/headless:
  only: [/spec]
  object: {spec: {clusterIP: None}}

Service/external-name:
  only: [/spec]
  object: {spec: {type: ExternalName, externalName: example.com}}

Endpoints/plain:
  object:
    subsets: [{addresses: [{ip: 10.244.0.1}], notReadyAddresses: [{ip: 10.244.0.2}], ports: [{name: a, port: 80}]}]
  related:
  - /subsets/0/addresses/0/ip: [127.0.0.1, 0.0.0.0, 169.254.0.1, 224.0.0.1, "fd00::1", "FD00::1", 010.244.0.1]

EndpointSlice/plain:
  apiVersion: discovery.k8s.io/v1
  object:
    addressType: IPv4
    endpoints: [{addresses: [10.244.0.1]}]
    ports: [{name: a, port: 80}]
  related:
  - /addressType: [IPv6, FQDN]
    /endpoints/0/addresses: [[127.0.0.1], ["fd00::1"], ["FD00::1"], [a.example.com], [010.244.0.1]]

Ingress/plain:
  apiVersion: networking.k8s.io/v1
  object:
    spec:
      ingressClassName: a
      defaultBackend: {resource: {kind: Bucket, name: a}}
      tls: [{hosts: [a.example.com], secretName: a}]
      rules: [{host: a.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]
  status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}
  related:
  - /metadata/annotations: [{kubernetes.io/ingress.class: a}, {kubernetes.io/ingress.class: b}]
    /spec/ingressClassName: [null]
  - /spec/rules/0/host: ["*.example.com", "a.*.com", 192.0.2.1]
  - /spec/rules/0/http/paths/0/pathType: [Exact, ImplementationSpecific]
    /spec/rules/0/http/paths/0/path: [a, //a, /a/., /a%2fb]

IngressClass/plain:
  apiVersion: networking.k8s.io/v1
  object: {spec: {controller: example.com/a, parameters: {kind: A, name: a, scope: Namespace, namespace: a}}}

NetworkPolicy/plain:
  apiVersion: networking.k8s.io/v1
  object:
    spec:
      podSelector: {}
      ingress: [{ports: [{port: 80, endPort: 90}], from: [{podSelector: {}}]}]
      egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]}]
  related:
  - /spec/egress/0/to/0/ipBlock/cidr: [10.0.0.1/8, 010.0.0.0/8, "fd00::/8"]
    /spec/egress/0/to/0/ipBlock/except: [[10.0.0.0/8], [11.0.0.0/16]]

IPAddress/plain:
  apiVersion: networking.k8s.io/v1
  object:
    metadata: {name: 192.0.2.7}
    spec: {parentRef: {resource: as, name: a}}
  related:
  - /metadata/name: ["fd00::1", "fd00:0::1", 192.0.2.07]

ServiceCIDR/plain:
  apiVersion: networking.k8s.io/v1
  object: {spec: {cidrs: [198.51.100.0/24]}}
  status: {conditions: [{type: Ready, status: "False", reason: A, message: a, lastTransitionTime: "2020-01-01T00:00:00Z"}]}
  related:
  - /spec/cidrs: [[198.51.100.1/24], [198.51.100.0/24, "fd00::/112"], [198.51.100.0/24, 192.0.2.0/24], [198.51.100.0/24, "fd00::/112", 192.0.2.0/24]]
