// Short request bodies that work as they are. Every object is named "example", and they refer to each other.
export const NAME = "example";

const labels = { app: NAME };
const web = { containers: [{ name: "web", image: "kaptan.dev/hello:1", ports: [{ containerPort: 80 }] }] };
const workload = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: web } };
const job = { template: { spec: { restartPolicy: "Never", containers: [{ name: "hello", image: "busybox:1.36", command: ["echo", "Hello"] }] } } };
const rules = [{ apiGroups: [""], resources: ["pods"], verbs: ["get", "list"] }];
const binding = kind => ({
  roleRef: { apiGroup: "rbac.authorization.k8s.io", kind, name: NAME },
  subjects: [{ kind: "ServiceAccount", name: NAME, namespace: "default" }],
});

/** The fields of each common kind besides its type and name, by API version and kind. */
export const OBJECTS = {
  "v1/ConfigMap": { data: { greeting: "Hello" } },
  "v1/Event": { involvedObject: { apiVersion: "v1", kind: "Pod", name: NAME, namespace: "default" }, type: "Normal", reason: "Example", message: "Hello" },
  "v1/Namespace": {},
  "v1/Node": { spec: { unschedulable: true } },
  "v1/PersistentVolumeClaim": { spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } } },
  "v1/Pod": { spec: web },
  "v1/Secret": { stringData: { password: "change me" } },
  "v1/Service": { spec: { selector: labels, ports: [{ port: 80 }] } },
  "v1/ServiceAccount": {},
  "apps/v1/DaemonSet": { spec: workload },
  "apps/v1/Deployment": { spec: workload },
  "apps/v1/ReplicaSet": { spec: workload },
  "apps/v1/StatefulSet": { spec: { serviceName: NAME, ...workload } },
  "autoscaling/v2/HorizontalPodAutoscaler": { spec: { scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: NAME }, maxReplicas: 3 } },
  "batch/v1/CronJob": { spec: { schedule: "0 * * * *", jobTemplate: { spec: job } } },
  "batch/v1/Job": { spec: job },
  "networking.k8s.io/v1/Ingress": {
    spec: { rules: [{ host: "example.localhost", http: { paths: [{ path: "/", pathType: "Prefix", backend: { service: { name: NAME, port: { number: 80 } } } }] } }] },
  },
  "networking.k8s.io/v1/NetworkPolicy": { spec: { podSelector: { matchLabels: labels }, ingress: [{ ports: [{ protocol: "TCP", port: 80 }] }] } },
  "policy/v1/PodDisruptionBudget": { spec: { selector: { matchLabels: labels }, maxUnavailable: 1 } },
  "rbac.authorization.k8s.io/v1/ClusterRole": { rules },
  "rbac.authorization.k8s.io/v1/ClusterRoleBinding": binding("ClusterRole"),
  "rbac.authorization.k8s.io/v1/Role": { rules },
  "rbac.authorization.k8s.io/v1/RoleBinding": binding("Role"),
  // Subresources.
  "authentication.k8s.io/v1/TokenRequest": { spec: { expirationSeconds: 3600 } },
  "autoscaling/v1/Scale": { spec: { replicas: 2 } },
  "policy/v1/Eviction": {},
  // Reviews, which have no name.
  "authentication.k8s.io/v1/SelfSubjectReview": { metadata: undefined },
  "authorization.k8s.io/v1/SelfSubjectAccessReview": {
    metadata: undefined,
    spec: { resourceAttributes: { namespace: "default", verb: "create", group: "apps", resource: "deployments" } },
  },
};

/** A PUT of these needs fields that the server has set, so it must start from the stored object. */
export const READ_BEFORE_REPLACE = ["Job", "PersistentVolumeClaim", "Pod", "PodDisruptionBudget"];

export const DELETE_OPTIONS = { propagationPolicy: "Background" };

/** The example of each patch type. They change different fields, so that they work in any order. */
export const patches = object => {
  const scale = object.kind === "Scale";
  const annotated = (name, fields) => ({ ...fields, metadata: { ...fields?.metadata, annotations: { [name]: "true" } } });
  // A strategic merge patch finds a container by its name, and keeps its other fields.
  const container = { spec: { template: { spec: { containers: [{ name: "web", env: [{ name: "GREETING", value: "Hello" }] }] } } } };
  return {
    "application/merge-patch+json": scale || object.kind === "Deployment" ? { spec: { replicas: 2 } } : annotated("merged"),
    "application/strategic-merge-patch+json": scale ? { spec: object.spec } : object.spec?.selector?.matchLabels && object.spec.template ? container : annotated("patched"),
    "application/json-patch+json": [scale ? { op: "add", path: "/spec/replicas", value: 2 } : { op: "add", path: "/metadata/labels", value: { tier: "web" } }],
    "application/apply-patch+yaml": scale ? object : annotated("applied", object),
  };
};
