# The default FlowSchemas and priority levels, as in upstream's bootstrap configuration
# (https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#defaults).
# A level without shares is exempt. A level without queues rejects excess requests.
priorityLevels:
- {name: exempt}
- {name: catch-all, shares: 5, lendable: 0}
- {name: system, shares: 30, lendable: 33, queues: 64, handSize: 6}
- {name: node-high, shares: 40, lendable: 25, queues: 64, handSize: 6}
- {name: leader-election, shares: 10, lendable: 0, queues: 16, handSize: 4}
- {name: workload-high, shares: 40, lendable: 50, queues: 128, handSize: 6}
- {name: workload-low, shares: 100, lendable: 90, queues: 128, handSize: 6}
- {name: global-default, shares: 20, lendable: 50, queues: 128, handSize: 6}

# Without resources and paths, a schema matches every request of its subjects.
# serviceAccounts are in kube-system.
flowSchemas:
- {name: exempt, level: exempt, precedence: 1, groups: [system:masters]}
- {name: probes, level: exempt, precedence: 2, groups: [system:unauthenticated, system:authenticated], paths: [/healthz, /readyz, /livez]}
- name: system-leader-election
  level: leader-election
  precedence: 100
  flowsBy: ByUser
  users: [system:kube-controller-manager, system:kube-scheduler]
  serviceAccounts: ["*"]
  resources:
  - {verbs: [get, create, update], apiGroups: [coordination.k8s.io], resources: [leases], namespaces: ["*"]}
- name: system-node-high
  level: node-high
  precedence: 400
  flowsBy: ByUser
  groups: [system:nodes]
  resources:
  - {verbs: ["*"], apiGroups: [""], resources: [nodes, nodes/status], clusterScope: true, namespaces: ["*"]}
  - {verbs: ["*"], apiGroups: [coordination.k8s.io], resources: [leases], namespaces: ["*"]}
- {name: system-nodes, level: system, precedence: 500, flowsBy: ByUser, groups: [system:nodes]}
- {name: kube-controller-manager, level: workload-high, precedence: 800, flowsBy: ByNamespace, users: [system:kube-controller-manager]}
- {name: kube-scheduler, level: workload-high, precedence: 800, flowsBy: ByNamespace, users: [system:kube-scheduler]}
- {name: kube-system-service-accounts, level: workload-high, precedence: 900, flowsBy: ByNamespace, serviceAccounts: ["*"]}
- {name: service-accounts, level: workload-low, precedence: 9000, flowsBy: ByUser, groups: [system:serviceaccounts]}
- {name: global-default, level: global-default, precedence: 9900, flowsBy: ByUser, groups: [system:unauthenticated, system:authenticated]}
- {name: catch-all, level: catch-all, precedence: 10000, flowsBy: ByUser, groups: [system:unauthenticated, system:authenticated]}
