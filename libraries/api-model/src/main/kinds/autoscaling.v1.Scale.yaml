# A request or response body without a resource path of its own.
group: autoscaling
version: v1
kind: Scale
model: V1Scale
scope: Namespaced
verbs: []
columns:
- {name: Name, path: .metadata.name, description: Name of the object}
- {name: Desired, type: integer, path: .spec.replicas, otherwise: 0, description: Replicas wanted}
- {name: Available, type: integer, path: .status.replicas, otherwise: 0, description: Replicas that exist}
- {name: Age, computed: age, description: Time since creation}
