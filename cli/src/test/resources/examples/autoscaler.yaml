apiVersion: apps/v1
kind: Deployment
metadata: {name: php-apache}
spec:
  selector: {matchLabels: {run: php-apache}}
  template:
    metadata: {labels: {run: php-apache}}
    spec:
      containers:
        - name: php-apache
          image: example.org/hpa-example
          ports: [{containerPort: 80}]
          resources: {limits: {cpu: 500m}, requests: {cpu: 200m}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: php-apache}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: php-apache}
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
--- # promised
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  status:
    currentReplicas: 2
    conditions:
      - {type: AbleToScale, status: "True"}
      - {type: ScalingActive, status: "True", reason: ValidMetricFound}
- {apiVersion: apps/v1, kind: Deployment, spec: {replicas: 2}, status: {readyReplicas: 2}}
