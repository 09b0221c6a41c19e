apiVersion: v1
kind: Service
metadata: {name: web, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {type: ClusterIP, clusterIP: 10.96.0.1, clusterIPs: [10.96.0.1], ports: [{port: 80, protocol: TCP}, {port: 53, protocol: UDP}], selector: {app: web}}
---
apiVersion: v1
kind: Service
metadata: {name: node}
spec: {type: NodePort, clusterIP: 10.96.0.2, ports: [{port: 80, nodePort: 30080, protocol: TCP}], externalIPs: [192.0.2.1]}
---
apiVersion: v1
kind: Service
metadata: {name: balanced}
spec: {type: LoadBalancer, clusterIP: 10.96.0.3, ports: [{port: 80, protocol: TCP}]}
---
apiVersion: v1
kind: Service
metadata: {name: balanced-ready}
spec: {type: LoadBalancer, clusterIP: 10.96.0.3, ports: [{port: 80, protocol: TCP}]}
status: {loadBalancer: {ingress: [{ip: 192.0.2.9}, {hostname: lb.example.com}]}}
---
apiVersion: v1
kind: Service
metadata: {name: moved}
spec: {type: LoadBalancer, clusterIP: 10.96.0.4, ports: [{port: 80, protocol: TCP}]}
status: {loadBalancer: {ingress: [{ip: 127.96.0.4, ports: [{port: 8080}]}, {ip: 127.0.0.1, ports: [{port: 80}]}, {ip: 192.0.2.9, ports: [{port: 81}]}]}}
---
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: ExternalName, externalName: example.com}
---
apiVersion: v1
kind: Endpoints
metadata: {name: web}
subsets: [{addresses: [{ip: 10.0.0.1}, {ip: 10.0.0.2}], ports: [{port: 80}, {port: 443}]}, {addresses: [{ip: 'fd00::1'}], ports: [{port: 80}]}]
---
apiVersion: v1
kind: Endpoints
metadata: {name: none}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: web-abc}
addressType: IPv4
ports: [{port: 80}, {name: http}]
endpoints: [{addresses: [10.0.0.1]}, {addresses: [10.0.0.2]}, {addresses: [10.0.0.3]}, {addresses: [10.0.0.4]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: empty}
addressType: IPv4
