observe: [replicaset, rc, pod]
scenarios:
  deletes Pods that are not ready first:
  - create replicaset web: {spec: {replicas: 3}}
  - ready pod * count=1
  - scale replicaset web: 1
  - reap pod *
  a ReplicationController orphans its Pods by default:
  - create rc web
  - ready pod *
  - delete rc web
  replaces a deleted Pod:
  - create replicaset web
  - ready pod *
  - delete pod *
  replaces a failed Pod:
  - create replicaset web
  - fail pod *
  adopts a Pod:
  - create pod stray
  - create replicaset web: {spec: {replicas: 2}}
  releases a relabelled Pod:
  - create replicaset web
  - patch pod *: {metadata: {labels: {app: other}}}
  leaves the Pod of another controller alone:
  - create configmap owner
  - create pod taken: {metadata: {ownerReferences: [$controller(configmap/owner)]}}
  - create replicaset web
  honors the deletion cost:
  - create pod cheap: {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "-1"}}}
  - create pod dear: {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "1"}}}
  - create replicaset web
  counts fully labelled Pods:
  - create replicaset web
  - patch replicaset web: {spec: {template: {metadata: {labels: {tier: front}}}}}
  - scale replicaset web: 2
  reports a quota failure until it is scaled down:
  - create quota q: {spec: {hard: {pods: "0"}}}
  - create replicaset web
  - scale replicaset web: 0
  reports a missing ServiceAccount:
  - create replicaset web: {spec: {template: {spec: {serviceAccountName: nobody}}}}
  makes Pods available after minReadySeconds:
  - create replicaset web: {spec: {minReadySeconds: 2}}
  - ready pod * wait=4s
  a ReplicationController scales:
  - create rc web: {spec: {replicas: 2}}
  - ready pod * count=1
  - scale rc web: 1
  a ReplicationController changes its selector:
  - create rc web
  - patch rc web: {spec: {selector: {app: next}, template: {metadata: {labels: {app: next}}}}}
  a ReplicationController reports a quota failure:
  - create quota q: {spec: {hard: {pods: "0"}}}
  - create rc web
