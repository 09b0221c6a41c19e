// The API calls behind the action buttons. They match kubectl's.
import { json } from "./api.js";

const RESTARTED = "kubectl.kubernetes.io/restartedAt";

export const patch = (path, body) => json(path, { method: "PATCH", type: "application/merge-patch+json", body });

export const scale = (path, replicas) => patch(`${path}/scale`, { spec: { replicas } });

/** The kinds that support `kubectl rollout restart`. */
export const RESTARTABLE = new Set(["apps/deployments", "apps/statefulsets", "apps/daemonsets"]);

export const restart = path => patch(path, { spec: { template: { metadata: { annotations: { [RESTARTED]: new Date().toISOString() } } } } });

/** Marks a node as unschedulable or schedulable. */
export const cordon = (path, unschedulable) => patch(path, { spec: { unschedulable: unschedulable || null } });

/** Deletes the object with this UID, and its dependents in the background. */
export const remove = (path, uid) => json(path, { method: "DELETE", body: { propagationPolicy: "Background", preconditions: { uid } } });

/** Accepts kubectl's syntax: "tier=web" sets a label, and "tier-" removes it. */
export const label = (path, text) => {
  const words = text.split(/\s+/).filter(Boolean);
  const labels = words.map(word => (word.includes("=") ? [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)] : [word.replace(/-$/, ""), null]));
  return patch(path, { metadata: { labels: Object.fromEntries(labels) } });
};
