# There is no external metrics API on either side, so these cover what an autoscaler does without metrics.
observe: [hpa, replicaset]
scenarios:
  is disabled by a target without replicas:
  - create replicaset web: {spec: {replicas: 0}}
  - create hpa h
  has no target:
  - create hpa h
  scales up to its minimum:
  - create replicaset web
  - create hpa h wait=16s
  scales down to its maximum:
  - create replicaset web: {spec: {replicas: 4}}
  - create hpa h wait=16s
  has a target of an unknown kind:
  - create hpa h: {spec: {scaleTargetRef: {apiVersion: example.com/v1, kind: Unknown}}}
  shares its target with another:
  - create replicaset web: {spec: {replicas: 2}}
  # Upstream lists them in random order, so they have names that are masked alike.
  - create hpa h-bbbbb wait=16s
  - create hpa h-ccccc wait=16s
  has no external metrics:
  - create replicaset web: {spec: {replicas: 2}}
  - create hpa h: {spec: {metrics: [{type: External, external: {metric: {name: queue, selector: {matchLabels: {a: b}}}, target: {type: AverageValue, averageValue: "5"}}}]}}
