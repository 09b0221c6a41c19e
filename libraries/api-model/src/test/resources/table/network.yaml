apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {ingressClassName: nginx, tls: [{hosts: [a]}], rules: [{host: a.example}, {host: b.example}, {host: c.example}, {host: d.example}]}
status: {loadBalancer: {ingress: [{hostname: lb.example}, {ip: 192.0.2.10}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: all}
spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec: {controller: example.com/ingress, parameters: {apiGroup: example.com, kind: Settings, name: s}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec: {podSelector: {matchLabels: {app: db}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: all}
spec: {podSelector: {}}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: kubernetes}
spec: {cidrs: [10.96.0.0/16, 'fd00::/112']}
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 10.96.0.1}
spec: {parentRef: {resource: services, namespace: default, name: kubernetes}}
