observe: [namespace, account, configmap]
scenarios:
  is emptied and removed:
  - create configmap a
  - delete namespace $ns wait=6s
  reports the finalizers that hold it:
  - create configmap a: {metadata: {finalizers: [example.com/hold]}}
  - delete namespace $ns wait=6s
  - create configmap b code=403
  - merge configmap a wait=30s: {metadata: {finalizers: null}}
  is held by a finalizer of its own:
  - merge namespace $ns: {metadata: {finalizers: [example.com/hold]}}
  - delete namespace $ns wait=6s
  - delete namespace $ns
  - merge namespace $ns: {metadata: {finalizers: null}}
  gets its default ServiceAccount back:
  - delete account default
