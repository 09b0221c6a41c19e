// The API calls behind the action buttons. They match kubectl's.
import { json } from "./api.js";
import { t } from "./i18n.js";

const RESTARTED = "kubectl.kubernetes.io/restartedAt";

export const patch = (path, body) => json(path, { method: "PATCH", type: "application/merge-patch+json", body });

export const scale = (path, replicas) => patch(`${path}/scale`, { spec: { replicas } });

/** The kinds that support `kubectl rollout restart`. */
export const RESTARTABLE = new Set(["apps/deployments", "apps/statefulsets", "apps/daemonsets"]);

/** Reads a workload for a rollout. A paused Deployment would accept the change, and roll it out only when it is resumed. */
export const readUnlessPaused = async path => {
  const workload = await json(path);
  if (workload.spec.paused) {
    throw new Error(t("The Deployment is paused. Resume it first with kubectl rollout resume."));
  }
  return workload;
};

export const restart = async path => {
  await readUnlessPaused(path);
  return patch(path, { spec: { template: { metadata: { annotations: { [RESTARTED]: new Date().toISOString() } } } } });
};

/** Marks a node as unschedulable or schedulable. */
export const cordon = (path, unschedulable) => patch(path, { spec: { unschedulable: unschedulable || null } });

/** Deletes the object with this UID, and its dependents in the background. */
export const remove = (path, uid) => json(path, { method: "DELETE", body: { propagationPolicy: "Background", preconditions: { uid } } });

/** Accepts kubectl's syntax: "tier=web" sets a label, and "tier-" removes it. Another value is replaced only with `overwrite`. */
export const label = (path, text, current = {}, overwrite = false) => {
  const words = text.split(/\s+/).filter(Boolean);
  const labels = words.map(word => (word.includes("=") ? [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)] : [word.replace(/-$/, ""), null]));
  const [taken] = labels.find(([key, value]) => value !== null && Object.hasOwn(current, key) && current[key] !== value) ?? [];
  if (taken && !overwrite) {
    throw new Error(t("The label {0} already has the value {1}.", taken, current[taken]));
  }
  return patch(path, { metadata: { labels: Object.fromEntries(labels) } });
};
