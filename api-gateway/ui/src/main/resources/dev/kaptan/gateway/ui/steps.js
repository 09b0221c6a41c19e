// The changes that buttons make, in the way of kubectl.
import { json } from "./api.js";

const RESTARTED = "kubectl.kubernetes.io/restartedAt";

export const patch = (path, body) => json(path, { method: "PATCH", type: "application/merge-patch+json", body });

export const scale = (path, replicas) => patch(`${path}/scale`, { spec: { replicas } });

/** The kinds whose Pods can be replaced by a change of their template. */
export const RESTARTABLE = new Set(["apps/deployments", "apps/statefulsets", "apps/daemonsets"]);

export const restart = path => patch(path, { spec: { template: { metadata: { annotations: { [RESTARTED]: new Date().toISOString() } } } } });

/** Keeps new Pods from a node, or lets them come again. */
export const cordon = (path, closed) => patch(path, { spec: { unschedulable: closed || null } });

/** Deletes the very object that was seen, and in time what it owns. */
export const remove = (path, uid) => json(path, { method: "DELETE", body: { propagationPolicy: "Background", preconditions: { uid } } });

/** Takes labels as kubectl does: "tier=web" sets one, "tier-" takes it away. */
export const label = (path, text) => {
  const words = text.split(/\s+/).filter(Boolean);
  const labels = words.map(word => (word.includes("=") ? [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)] : [word.replace(/-$/, ""), null]));
  return patch(path, { metadata: { labels: Object.fromEntries(labels) } });
};
