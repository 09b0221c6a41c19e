observe: [pod, configmap]
scenarios:
  shortens but never extends a grace period:
  - create pod a
  - delete pod a gracePeriodSeconds=600
  - delete pod a gracePeriodSeconds=900 propagationPolicy=Orphan
  - delete pod a gracePeriodSeconds=300
  - delete pod a gracePeriodSeconds=0
  returns a removed object without a deletion timestamp:
  - create service web
  - create account robot
  - delete service web
  - delete account robot
  removes unscheduled and finished Pods at once:
  - create pending a: {spec: {schedulerName: nobody}}
  - create pod b
  - succeed pod b
  - delete pod a,b
  takes a negative grace period for one second:
  - create pod a
  - delete pod a gracePeriodSeconds=-5
  a finalizer holds a Pod after its grace period:
  - create pod a: &hold {metadata: {finalizers: [example.com/hold]}}
  - delete pod a gracePeriodSeconds=0
  - merge pod a: {metadata: {finalizers: null}}
  a finalizer holds an object through two deletions:
  - create configmap a: *hold
  - delete configmap a
  - delete configmap a orphanDependents=false
  a dry run changes nothing:
  - create pod a
  - create configmap a
  - delete pod a dryRun=All
  - delete configmap a dryRun=All propagationPolicy=Foreground
  a policy overrides the finalizer:
  - create configmap a: {metadata: {finalizers: [orphan]}}
  - delete configmap a propagationPolicy=Background
  marks a CRD:
  - create crd widgets.$ns.example.com
  - delete crd widgets.$ns.example.com
