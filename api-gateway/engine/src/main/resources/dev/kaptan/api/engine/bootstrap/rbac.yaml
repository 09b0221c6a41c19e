# The built-in roles, following upstream's default roles and bindings
# (https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings).
# aggregates: labels of the ClusterRoles that this role aggregates. aggregateTo: this role's own aggregation labels.
clusterRoles:
- name: cluster-admin
  rules:
  - {apiGroups: ["*"], resources: ["*"], verbs: ["*"]}
  - {nonResourceURLs: ["*"], verbs: ["*"]}
- name: system:basic-user
  rules:
  - {apiGroups: [authorization.k8s.io], resources: [selfsubjectaccessreviews, selfsubjectrulesreviews], verbs: [create]}
  - {apiGroups: [authentication.k8s.io], resources: [selfsubjectreviews], verbs: [create]}
- name: system:discovery
  rules:
  - nonResourceURLs: [/api, /api/*, /apis, /apis/*, /healthz, /livez, /openapi, /openapi/*, /readyz, /version, /version/]
    verbs: [get]
- name: system:public-info-viewer
  rules:
  - {nonResourceURLs: [/healthz, /livez, /readyz, /version, /version/], verbs: [get]}
- name: system:monitoring
  rules:
  - {nonResourceURLs: [/flagz, /healthz, /healthz/*, /livez, /livez/*, /metrics, /metrics/slis, /readyz, /readyz/*, /statusz], verbs: [get]}
  - {apiGroups: [""], resources: [nodes/metrics], verbs: [get]}
- name: system:auth-delegator
  rules:
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
- name: system:service-account-issuer-discovery
  rules:
  - {nonResourceURLs: [/.well-known/openid-configuration, /.well-known/openid-configuration/, /openid/v1/jwks, /openid/v1/jwks/], verbs: [get]}
- name: admin
  aggregates: admin
- name: edit
  aggregates: edit
  aggregateTo: admin
- name: view
  aggregates: view
  aggregateTo: edit
- name: system:aggregate-to-admin
  aggregateTo: admin
  rules:
  - {apiGroups: [authorization.k8s.io], resources: [localsubjectaccessreviews], verbs: [create]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings, roles], verbs: [create, delete, deletecollection, get, list, patch, update, watch]}
- name: system:aggregate-to-edit
  aggregateTo: edit
  rules:
  - {apiGroups: [""], resources: [pods/attach, pods/exec, pods/portforward, pods/proxy, secrets, services/proxy], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [impersonate]}
  - {apiGroups: [""], resources: [pods, pods/attach, pods/exec, pods/portforward, pods/proxy], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [configmaps, persistentvolumeclaims, replicationcontrollers, replicationcontrollers/scale, secrets, serviceaccounts, services, services/proxy], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [apps], resources: [daemonsets, deployments, deployments/rollback, deployments/scale, replicasets, replicasets/scale, statefulsets, statefulsets/scale], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [batch], resources: [cronjobs, jobs], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [extensions], resources: [daemonsets, deployments, deployments/rollback, deployments/scale, ingresses, networkpolicies, replicasets, replicasets/scale, replicationcontrollers/scale], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses, networkpolicies], verbs: [create, delete, deletecollection, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, delete, deletecollection, get, list, patch, update, watch]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims, resourceclaimtemplates], verbs: [create, delete, deletecollection, patch, update]}
- name: system:aggregate-to-view
  aggregateTo: view
  rules:
  - {apiGroups: [""], resources: [configmaps, endpoints, persistentvolumeclaims, persistentvolumeclaims/status, pods, replicationcontrollers, replicationcontrollers/scale, serviceaccounts, services, services/status], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [bindings, limitranges, namespaces/status, pods/log, pods/status, replicationcontrollers/status, resourcequotas, resourcequotas/status], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [namespaces], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [controllerrevisions, daemonsets, daemonsets/status, deployments, deployments/scale, deployments/status, replicasets, replicasets/scale, replicasets/status, statefulsets, statefulsets/scale, statefulsets/status], verbs: [get, list, watch]}
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers, horizontalpodautoscalers/status], verbs: [get, list, watch]}
  - {apiGroups: [batch], resources: [cronjobs, cronjobs/status, jobs, jobs/status], verbs: [get, list, watch]}
  - {apiGroups: [extensions], resources: [daemonsets, daemonsets/status, deployments, deployments/scale, deployments/status, ingresses, ingresses/status, networkpolicies, replicasets, replicasets/scale, replicasets/status, replicationcontrollers/scale], verbs: [get, list, watch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets, poddisruptionbudgets/status], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses, ingresses/status, networkpolicies], verbs: [get, list, watch]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims, resourceclaims/status, resourceclaimtemplates], verbs: [get, list, watch]}
# Upstream gets this from metrics-server as system:aggregated-metrics-reader. The different name survives its removal.
- name: kaptan:metrics-reader
  aggregateTo: view
  rules:
  - {apiGroups: [metrics.k8s.io], resources: [nodes, pods], verbs: [get, list, watch]}
# Upstream leaves these to administrators; in Kaptan the kinds are built in.
- name: kaptan:snapshots-edit
  aggregateTo: edit
  rules:
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots], verbs: [create, delete, deletecollection, patch, update]}
- name: kaptan:snapshots-view
  aggregateTo: view
  rules:
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots], verbs: [get, list, watch]}
- name: system:kubelet-api-admin
  rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [proxy]}
  - {apiGroups: [""], resources: [nodes/configz, nodes/healthz, nodes/log, nodes/metrics, nodes/pods, nodes/proxy, nodes/stats], verbs: ["*"]}
- name: system:node-proxier
  rules:
  - {apiGroups: [""], resources: [endpoints, services], verbs: [list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [servicecidrs], verbs: [list, watch]}
# The node agent is also the host's service proxy.
- name: kaptan:node-network
  rules:
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingressclasses, ingresses, networkpolicies], verbs: [list, watch]}
# NetworkPolicies need the Pods of other nodes, and Ingresses and Gateways need Secrets. Agents must not read either.
- name: kaptan:network
  rules:
  - {apiGroups: [gateway.networking.k8s.io], resources: [backendtlspolicies, gateways, grpcroutes, httproutes, listenersets, referencegrants, tcproutes, tlsroutes, udproutes], verbs: [list, watch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [list, watch]}
  - {apiGroups: [""], resources: [secrets], verbs: [list, watch]}
  - {apiGroups: [""], resources: [namespaces, nodes, pods], verbs: [list, watch]}
- name: system:node
  rules:
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: [authorization.k8s.io], resources: [localsubjectaccessreviews, subjectaccessreviews], verbs: [create]}
  - {apiGroups: [""], resources: [services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [create, get, list, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [nodes], verbs: [patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [create, delete]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [get]}
  - {apiGroups: [""], resources: [endpoints], verbs: [get]}
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [create, get, list, watch]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, delete, get, patch, update]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments], verbs: [get]}
  - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
  - {apiGroups: [""], resources: [persistentvolumeclaims/status], verbs: [get, patch, update]}
  - {apiGroups: [storage.k8s.io], resources: [csidrivers], verbs: [get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [csinodes], verbs: [create, delete, get, patch, update]}
  - {apiGroups: [node.k8s.io], resources: [runtimeclasses], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [get]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [get]}
  - {apiGroups: [resource.k8s.io], resources: [resourceslices], verbs: [deletecollection]}
  - {apiGroups: [certificates.k8s.io], resources: [clustertrustbundles], verbs: [get, list, watch]}
  - {apiGroups: [certificates.k8s.io], resources: [podcertificaterequests], verbs: [create, get, list, watch]}
- name: system:cluster-trust-bundle-discovery
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [clustertrustbundles], verbs: [get, list, watch]}
- name: system:node-bootstrapper
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [create, get, list, watch]}
- name: system:certificates.k8s.io:certificatesigningrequests:nodeclient
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/nodeclient], verbs: [create]}
- name: system:certificates.k8s.io:certificatesigningrequests:selfnodeclient
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/selfnodeclient], verbs: [create]}
- name: system:certificates.k8s.io:legacy-unknown-approver
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/legacy-unknown], verbs: [approve]}
- name: system:certificates.k8s.io:kubelet-serving-approver
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kubelet-serving], verbs: [approve]}
- name: system:certificates.k8s.io:kube-apiserver-client-approver
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kube-apiserver-client], verbs: [approve]}
- name: system:certificates.k8s.io:kube-apiserver-client-kubelet-approver
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kube-apiserver-client-kubelet], verbs: [approve]}
- name: system:kube-scheduler
  rules:
  - {apiGroups: [resource.k8s.io], resources: [deviceclasses, resourceclaims, resourceslices], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [kube-scheduler], verbs: [get, list, update, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [delete, get, list, watch]}
  - {apiGroups: [""], resources: [bindings, pods/binding], verbs: [create]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [namespaces, replicationcontrollers, services], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [replicasets, statefulsets], verbs: [get, list, watch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [csidrivers, csinodes, csistoragecapacities, volumeattachments], verbs: [get, list, watch]}
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
  - {apiGroups: [""], resources: [pods/finalizers], verbs: [update]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims, resourceclaims/status], verbs: [get, list, patch, update, watch]}
  - {apiGroups: [coordination.k8s.io], resources: [leasecandidates], verbs: [create, delete, deletecollection, get, list, patch, update, watch]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [create, delete]}
  - {apiGroups: [resource.k8s.io], resources: [devicetaintrules], verbs: [get, list, watch]}
  - {apiGroups: [extensions], resources: [replicasets], verbs: [get, list, watch]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims/binding], verbs: [patch, update]}
- name: system:kube-controller-manager
  rules:
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [kube-controller-manager], verbs: [get, update]}
  - {apiGroups: [""], resources: [secrets, serviceaccounts], verbs: [create]}
  - {apiGroups: [""], resources: [secrets], verbs: [delete]}
  - {apiGroups: [""], resources: [configmaps, namespaces, secrets, serviceaccounts], verbs: [get]}
  - {apiGroups: [""], resources: [secrets, serviceaccounts], verbs: [update]}
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
  - {apiGroups: ["*"], resources: ["*"], verbs: [list, watch]}
  - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
# For add-ons that users install.
- name: system:kube-aggregator
  rules:
  - {apiGroups: [""], resources: [endpoints, services], verbs: [get, list, watch]}
- name: system:heapster
  rules:
  - {apiGroups: [""], resources: [events, namespaces, nodes, pods], verbs: [get, list, watch]}
  - {apiGroups: [extensions], resources: [deployments], verbs: [get, list, watch]}
- name: system:kube-dns
  rules:
  - {apiGroups: [""], resources: [endpoints, services], verbs: [list, watch]}
- name: system:node-problem-detector
  rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: system:persistent-volume-provisioner
  rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [create, delete, get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, update, watch]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: system:volume-scheduler
  rules:
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [get, list, patch, update, watch]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch]}
# Per-controller roles, bound to their ServiceAccounts. They match upstream's, so the controllers are interchangeable.
controllerRoles:
- name: clusterrole-aggregation-controller
  rules:
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [escalate, get, list, patch, update, watch]}
- name: deployment-controller
  rules:
  - {apiGroups: [apps, extensions], resources: [deployments], verbs: [get, list, update, watch]}
  - {apiGroups: [apps, extensions], resources: [deployments/status], verbs: [update]}
  - {apiGroups: [apps, extensions], resources: [deployments/finalizers], verbs: [update]}
  - {apiGroups: [apps, extensions], resources: [replicasets], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: replicaset-controller
  rules:
  - {apiGroups: [apps, extensions], resources: [replicasets], verbs: [get, list, update, watch]}
  - {apiGroups: [apps, extensions], resources: [replicasets/status], verbs: [update]}
  - {apiGroups: [apps, extensions], resources: [replicasets/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [create, delete, list, patch, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: replication-controller
  rules:
  - {apiGroups: [""], resources: [replicationcontrollers], verbs: [get, list, update, watch]}
  - {apiGroups: [""], resources: [replicationcontrollers/status], verbs: [update]}
  - {apiGroups: [""], resources: [replicationcontrollers/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [create, delete, list, patch, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: job-controller
  rules:
  - {apiGroups: [batch], resources: [jobs], verbs: [get, list, patch, update, watch]}
  - {apiGroups: [batch], resources: [jobs/status], verbs: [update]}
  - {apiGroups: [batch], resources: [jobs/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [create, delete, list, patch, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: ttl-after-finished-controller
  rules:
  - {apiGroups: [batch], resources: [jobs], verbs: [delete, get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: cronjob-controller
  rules:
  - {apiGroups: [batch], resources: [cronjobs], verbs: [get, list, update, watch]}
  - {apiGroups: [batch], resources: [jobs], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [batch], resources: [cronjobs/status], verbs: [update]}
  - {apiGroups: [batch], resources: [cronjobs/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [delete, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: statefulset-controller
  rules:
  - {apiGroups: [""], resources: [pods], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [statefulsets/status], verbs: [update]}
  - {apiGroups: [apps], resources: [statefulsets/finalizers], verbs: [update]}
  - {apiGroups: [apps], resources: [controllerrevisions], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [create, delete, get, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [pods/finalizers], verbs: [update]}
- name: daemon-set-controller
  rules:
  - {apiGroups: [apps, extensions], resources: [daemonsets], verbs: [get, list, watch]}
  - {apiGroups: [apps, extensions], resources: [daemonsets/status], verbs: [update]}
  - {apiGroups: [apps, extensions], resources: [daemonsets/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [create, delete, list, patch, watch]}
  - {apiGroups: [""], resources: [pods/binding], verbs: [create]}
  - {apiGroups: [apps], resources: [controllerrevisions], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: disruption-controller
  rules:
  - {apiGroups: [apps], resources: [deployments, replicasets, statefulsets], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [replicationcontrollers], verbs: [get, list, watch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, list, watch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets/status], verbs: [update]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch, update]}
  - {apiGroups: ["*"], resources: ["*/scale"], verbs: [get]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [extensions], resources: [deployments, replicasets], verbs: [get, list, watch]}
- name: namespace-controller
  rules:
  - {apiGroups: [""], resources: [namespaces], verbs: [delete, get, list, watch]}
  - {apiGroups: [""], resources: [namespaces/finalize, namespaces/status], verbs: [update]}
  - {apiGroups: ["*"], resources: ["*"], verbs: [delete, deletecollection, get, list, watch]}
- name: generic-garbage-collector
  rules:
  - {apiGroups: ["*"], resources: ["*"], verbs: [delete, get, list, patch, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: service-account-controller
  rules:
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [create]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: root-ca-cert-publisher
  rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [create, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: certificate-controller
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [delete, get, list, watch]}
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/approval, certificatesigningrequests/status], verbs: [update]}
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kube-apiserver-client-kubelet], verbs: [approve]}
  - apiGroups: [certificates.k8s.io]
    resources: [signers]
    resourceNames: [kubernetes.io/kube-apiserver-client, kubernetes.io/kube-apiserver-client-kubelet, kubernetes.io/kubelet-serving, kubernetes.io/legacy-unknown]
    verbs: [sign]
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: endpoint-controller
  rules:
  - {apiGroups: [""], resources: [pods, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [endpoints], verbs: [create, delete, get, list, update, watch]}
  - {apiGroups: [""], resources: [endpoints/restricted], verbs: [create]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: endpointslice-controller
  rules:
  - {apiGroups: [""], resources: [nodes, pods, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [services/finalizers], verbs: [update]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [create, delete, get, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: service-controller
  rules:
  - {apiGroups: [""], resources: [services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [services/status], verbs: [patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
- name: node-controller
  rules:
  - {apiGroups: [""], resources: [nodes], verbs: [delete, get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [pods], verbs: [delete, get, list, watch]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch]}
- name: resourcequota-controller
  rules:
  - {apiGroups: ["*"], resources: ["*"], verbs: [list, watch]}
  - {apiGroups: [""], resources: [resourcequotas/status], verbs: [update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: pod-garbage-collector
  rules:
  - {apiGroups: [""], resources: [pods], verbs: [delete, list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch]}
- name: persistent-volume-binder
  rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [create, delete, get, list, update, watch]}
  - {apiGroups: [""], resources: [persistentvolumes/status], verbs: [update]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, update, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims/status], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [create, delete, get, list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: attachdetach-controller
  rules:
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [pods], verbs: [list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments], verbs: [create, delete, get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [csidrivers, csinodes], verbs: [get, list, watch]}
- name: ephemeral-volume-controller
  rules:
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [create, get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: pvc-protection-controller
  rules:
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, update, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [persistentvolumeclaims/status], verbs: [update]}
- name: horizontal-pod-autoscaler
  rules:
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [get, list, watch]}
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers/status], verbs: [update]}
  - {apiGroups: ["*"], resources: ["*/scale"], verbs: [get, update]}
  - {apiGroups: [""], resources: [pods], verbs: [list, watch]}
  - {apiGroups: [metrics.k8s.io], resources: [pods], verbs: [list, watch]}
  - {apiGroups: [custom.metrics.k8s.io], resources: ["*"], verbs: [get, list, watch]}
  - {apiGroups: [external.metrics.k8s.io], resources: ["*"], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: pv-protection-controller
  rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: endpointslicemirroring-controller
  rules:
  - {apiGroups: [""], resources: [endpoints, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [endpoints/finalizers, services/finalizers], verbs: [update]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [create, delete, get, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: expand-controller
  rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims/status], verbs: [patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: legacy-service-account-token-cleaner
  rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [kube-apiserver-legacy-service-account-token-tracking], verbs: [get]}
  - {apiGroups: [""], resources: [secrets], verbs: [delete, patch]}
- name: resource-claim-controller
  rules:
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch, update]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims/status], verbs: [patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims/binding], verbs: [patch, update]}
- name: route-controller
  rules:
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: selinux-warning-controller
  rules:
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes, pods], verbs: [get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [csidrivers], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: service-cidrs-controller
  rules:
  - {apiGroups: [networking.k8s.io], resources: [servicecidrs], verbs: [get, list, patch, update, watch]}
  - {apiGroups: [networking.k8s.io], resources: [servicecidrs/finalizers, servicecidrs/status], verbs: [patch, update]}
  - {apiGroups: [networking.k8s.io], resources: [ipaddresses], verbs: [get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: ttl-controller
  rules:
  - {apiGroups: [""], resources: [nodes], verbs: [list, patch, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: validatingadmissionpolicy-status-controller
  rules:
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingadmissionpolicies], verbs: [get, list, watch]}
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingadmissionpolicies/status], verbs: [get, patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: volumeattributesclass-protection-controller
  rules:
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattributesclasses], verbs: [get, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: device-taint-eviction-controller
  rules:
  - {apiGroups: [""], resources: [pods], verbs: [delete, get, list, watch]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch, update]}
  - {apiGroups: [resource.k8s.io], resources: [deviceclasses, devicetaintrules, resourceclaims, resourceslices], verbs: [get, list, watch]}
  - {apiGroups: [resource.k8s.io], resources: [devicetaintrules/status], verbs: [patch, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: kube-apiserver-serving-clustertrustbundle-publisher
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kube-apiserver-serving], verbs: [attest]}
  - {apiGroups: [certificates.k8s.io], resources: [clustertrustbundles], verbs: [create, delete, list, update, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: podcertificaterequestcleaner
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [podcertificaterequests], verbs: [delete, get, list, watch]}
- name: storage-version-migrator-controller
  rules:
  - {apiGroups: ["*"], resources: ["*"], verbs: [list, patch]}
  - {apiGroups: [storagemigration.k8s.io], resources: [storageversionmigrations/status], verbs: [update]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions/status], verbs: [patch]}
# Controllers that upstream does not have. The controller manager does all listing and watching.
- name: kaptan-component-cleaner
  rules:
  - {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses], resourceNames: [kaptan], verbs: [delete]}
  - {apiGroups: [networking.k8s.io], resources: [ingressclasses], resourceNames: [kaptan], verbs: [delete]}
  - {apiGroups: [""], resources: [services], verbs: [delete]}
- name: kaptan-dns-service-controller
  rules:
  - {apiGroups: [""], resources: [services], verbs: [create]}
- name: kaptan-gateway-controller
  rules:
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create, get, patch]}
  - {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses], verbs: [create]}
  - {apiGroups: [gateway.networking.k8s.io], resources: [backendtlspolicies/status, gatewayclasses/status, gateways/status, grpcroutes/status, httproutes/status, listenersets/status, tcproutes/status, tlsroutes/status, udproutes/status], verbs: [update]}
  - {apiGroups: [gateway.networking.k8s.io], resources: [gateways/finalizers], verbs: [update]}
  - {apiGroups: [""], resources: [services], verbs: [create, delete, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
- name: kaptan-ingress-controller
  rules:
  - {apiGroups: [networking.k8s.io], resources: [ingressclasses], verbs: [create]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
  - {apiGroups: [""], resources: [services], verbs: [create, delete]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
# Upstream requires manual approval of these certificates.
- name: kaptan-serving-certificate-approver
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [get]}
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/approval], verbs: [update]}
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kubelet-serving], verbs: [approve]}
  - {apiGroups: [""], resources: [endpoints], verbs: [get]}
  - {apiGroups: [""], resources: [nodes, services], verbs: [list]}
- name: kaptan-snapshot-controller
  rules:
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create, get, patch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotclasses], verbs: [create, get]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots], verbs: [patch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents], verbs: [create, delete, get, patch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents/status, volumesnapshots/status], verbs: [patch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [patch]}
  # Nodes copy the directories of the built-in class.
  - {apiGroups: [""], resources: [nodes/proxy], verbs: [delete, update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
# Nodes create and delete the directories of the built-in class.
- name: kaptan-volume-provisioner
  rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
  - {apiGroups: [""], resources: [nodes/proxy], verbs: [delete, update]}
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [create, delete, get]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [patch]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [create]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents, volumesnapshots], verbs: [get]}

# Namespaced roles and their bindings. Accounts are ServiceAccounts in kube-system.
roles:
- name: extension-apiserver-authentication-reader
  binding: system::extension-apiserver-authentication-reader
  namespace: kube-system
  rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [extension-apiserver-authentication], verbs: [get, list, watch]}
  users: [system:kube-controller-manager, system:kube-scheduler]
- name: system::leader-locking-kube-controller-manager
  namespace: kube-system
  rules:
  - {apiGroups: [coordination.k8s.io], resources: [leasecandidates, leases], verbs: [create, get, list, update, watch]}
  users: [system:kube-controller-manager]
  accounts: [kube-controller-manager, leader-election-controller]
- name: system::leader-locking-kube-scheduler
  namespace: kube-system
  rules:
  - {apiGroups: [coordination.k8s.io], resources: [leasecandidates, leases], verbs: [create, get, list, update, watch]}
  users: [system:kube-scheduler]
  accounts: [kube-scheduler]
- name: system:controller:bootstrap-signer
  namespace: kube-system
  rules:
  - {apiGroups: [""], resources: [secrets], verbs: [get, list, watch]}
  accounts: [bootstrap-signer]
- name: system:controller:bootstrap-signer
  namespace: kube-public
  rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [cluster-info], verbs: [update]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  accounts: [bootstrap-signer]
- name: system:controller:cloud-provider
  namespace: kube-system
  rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [create, get, list, watch]}
  accounts: [cloud-provider]
- name: system:controller:token-cleaner
  namespace: kube-system
  rules:
  - {apiGroups: [""], resources: [secrets], verbs: [delete, get, list, watch]}
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  accounts: [token-cleaner]
- name: kaptan:node-dns
  namespace: kube-system
  rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [kube-dns, coredns, coredns-custom], verbs: [list, watch]}
  groups: ["system:nodes"]
clusterRoleBindings:
- {name: cluster-admin, role: cluster-admin, groups: ["system:masters"]}
- {name: "system:basic-user", role: "system:basic-user", groups: ["system:authenticated"]}
- {name: "system:discovery", role: "system:discovery", groups: ["system:authenticated"]}
- {name: "system:public-info-viewer", role: "system:public-info-viewer", groups: ["system:authenticated", "system:unauthenticated"]}
- {name: "system:monitoring", role: "system:monitoring", groups: ["system:monitoring"]}
- {name: "system:service-account-issuer-discovery", role: "system:service-account-issuer-discovery", groups: ["system:serviceaccounts"]}
- {name: "system:cluster-trust-bundle-discovery", role: "system:cluster-trust-bundle-discovery", groups: ["system:serviceaccounts"]}
- {name: "system:node-proxier", role: "system:node-proxier", users: ["system:kube-proxy"]}
- {name: "system:node", role: "system:node"}
- {name: "kaptan:node-network", role: "kaptan:node-network", groups: ["system:nodes"]}
- {name: "kaptan:network", role: "kaptan:network", users: ["system:kaptan-network"]}
- {name: "system:kube-scheduler", role: "system:kube-scheduler", users: ["system:kube-scheduler"]}
- {name: "system:kube-controller-manager", role: "system:kube-controller-manager", users: ["system:kube-controller-manager"]}
- {name: "system:kubelet-api-admin", role: "system:kubelet-api-admin", users: [kube-apiserver-kubelet-client]}
- {name: "system:kube-dns", role: "system:kube-dns", accounts: [kube-dns]}
- {name: "system:volume-scheduler", role: "system:volume-scheduler", users: ["system:kube-scheduler"]}
