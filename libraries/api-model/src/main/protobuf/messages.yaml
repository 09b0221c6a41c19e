# Messages that the published descriptors lack, with fields by number in the index generator's notation.
k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIService:
  1: {name: metadata, type: message, message: k8s.io.apimachinery.pkg.apis.meta.v1.ObjectMeta}
  2: {name: spec, type: message, message: k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceSpec}
  3: {name: status, type: message, message: k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceStatus}
k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceList:
  1: {name: metadata, type: message, message: k8s.io.apimachinery.pkg.apis.meta.v1.ListMeta}
  2: {name: items, shape: list, type: message, message: k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIService}
k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceSpec:
  1: {name: service, type: message, message: k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.ServiceReference}
  2: {name: group, type: string}
  3: {name: version, type: string}
  4: {name: insecureSkipTLSVerify, type: bool}
  5: {name: caBundle, type: bytes}
  7: {name: groupPriorityMinimum, zero: true, type: int32}
  8: {name: versionPriority, zero: true, type: int32}
k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.ServiceReference:
  1: {name: namespace, type: string}
  2: {name: name, type: string}
  3: {name: port, zero: true, type: int32}
k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceStatus:
  1: {name: conditions, shape: list, type: message, message: k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceCondition}
k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceCondition:
  1: {name: type, zero: true, type: string}
  2: {name: status, zero: true, type: string}
  3: {name: lastTransitionTime, type: message, message: k8s.io.apimachinery.pkg.apis.meta.v1.Time}
  4: {name: reason, type: string}
  5: {name: message, type: string}
