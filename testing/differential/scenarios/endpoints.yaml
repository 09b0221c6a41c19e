observe: [endpoints, slice]
scenarios:
  follows the life of a Pod:
  - create service web
  - create pod a
  - unready pod a: &ip1 {podIP: 10.1.0.1}
  - ready pod a
  - delete pod a
  - reap pod a
  resolves a named port for each Pod:
  - create pod a: {spec: {containers: [{name: c, image: "app:1", ports: [{name: web, containerPort: 8080}]}]}}
  - create pod b: {spec: {containers: [{name: c, image: "app:1", ports: [{name: web, containerPort: 9090}]}]}}
  - ready pod a: *ip1
  - ready pod b: &ip2 {podIP: 10.1.0.2}
  - create service web: {spec: {ports: [{name: http, port: 80, targetPort: web}, {name: dns, port: 53, protocol: UDP, appProtocol: dns}]}}
  leaves out a Pod without the named port:
  - create pod a
  - ready pod a: *ip1
  - create service web: {spec: {ports: [{port: 80, targetPort: web}]}}
  publishes Pods that are not ready:
  - create service web: {spec: {publishNotReadyAddresses: true}}
  - create pod a
  - unready pod a: *ip1
  - delete pod a
  drops a finished Pod:
  - create service web
  - create pod a
  - ready pod a: *ip1
  - succeed pod a
  a headless Service without ports has host names:
  - create service web: {spec: {clusterIP: None, ports: null}}
  - create pod a: {spec: {hostname: a, subdomain: web}}
  - ready pod a: *ip1
  follows labels and selectors:
  - create service web
  - create pod a
  - ready pod a: *ip1
  - patch pod a: {metadata: {labels: {app: other}}}
  - patch service web: {spec: {selector: {app: other}}}
  follows ports and labels of the Service:
  - create service web
  - create pod a
  - ready pod a: *ip1
  - merge service web: {metadata: {labels: {team: a}}, spec: {ports: [{name: http, port: 80, targetPort: 8080}]}}
  are deleted with the Service:
  - create service web
  - delete service web
  follow Pods while the Service is terminating:
  - create service web: {metadata: {finalizers: [example.com/hold]}}
  - create pod a
  - delete service web
  - ready pod a: *ip1
  are restored after a deletion:
  - create service web
  - delete endpoints web
  - delete slice *
  an ExternalName Service has none:
  - create service web: {spec: {type: ExternalName, externalName: example.com}}
  have zone hints for a traffic distribution:
  - create pod a
  - ready pod a: *ip1
  - create service web: {spec: {trafficDistribution: PreferClose}}
  - patch service web: {spec: {trafficDistribution: PreferSameNode}}
  - patch service web: {spec: {trafficDistribution: null}}
  a Pod on a missing Node:
  - create pod a: {spec: {nodeName: $ns-missing}}
  - ready pod a: *ip1
  - create service web
  are mirrored without a selector:
  - create selectorless web
  - create endpoints web: {metadata: {labels: {team: a}, annotations: {note: b}}}
  - merge endpoints web: {subsets: [{addresses: [{ip: 10.1.0.2}], notReadyAddresses: [{ip: 10.1.0.3}], ports: [{name: http, port: 81}]}]}
  - delete endpoints web
  are mirrored by address family:
  - create endpoints web: {subsets: [{addresses: [{ip: 10.1.0.1, hostname: a, nodeName: worker}, {ip: "fd00::1"}], ports: [{port: 80}]}]}
  - create selectorless web
  are not mirrored with the skip label:
  - create selectorless web
  - create endpoints web
  - patch endpoints web: {metadata: {labels: {endpointslice.kubernetes.io/skip-mirror: "true"}}}
  are no longer mirrored once there is a selector:
  - create selectorless web
  - create endpoints web
  - patch service web: {spec: {selector: {app: web}}}
  made by hand are deleted with the Service:
  - create selectorless web
  - create endpoints web
  - delete service web
  takes the address of a Pod by its family:
  - create service web
  - create pod a
  - ready pod a: {podIP: "fd00:1::1", podIPs: [{ip: "fd00:1::1"}, {ip: 10.1.0.1}]}
  - create pod b
  - ready pod b: {podIP: "fd00:1::2"}
