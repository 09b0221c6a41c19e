// Diagnoses an object's problems from its status and Events, as sentences for the user.
import { t } from "./i18n.js";
import { age } from "./time.js";

const GRACE_PERIOD_MS = 30_000;
const RECENT_MS = 10 * 60_000;
const PULL_ERRORS = new Set(["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError"]);
const STARTING = new Set(["ContainerCreating", "PodInitializing"]);

const since = timestamp => (timestamp ? Date.now() - Date.parse(timestamp) : 0);

export const timeOf = event =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? event.deprecatedLastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp;

const newest = events => events.reduce((last, event) => (!last || timeOf(event) > timeOf(last) ? event : last), undefined);

/** In a custom resource, `conditions` may have any type. */
export const conditionsOf = ({ status }) => (Array.isArray(status?.conditions) ? status.conditions.filter(Boolean) : []);

const condition = (object, type) => conditionsOf(object).find(found => found.type === type);

const ofCondition = (found, text, more) => ({ reason: found.reason || found.type, text, since: found.lastTransitionTime, ...more });

const memoryLimit = (pod, name) =>
  [...(pod.spec.containers ?? []), ...(pod.spec.initContainers ?? [])].find(container => container.name === name)?.resources?.limits?.memory;

/** Explains why a container terminated. */
const terminationMessage = (pod, name, { reason, exitCode, signal, message }) => {
  if (reason === "OOMKilled") {
    const limit = memoryLimit(pod, name);
    return limit
      ? t("Container {0} exceeded its memory limit of {1} and was killed.", name, limit)
      : t("Container {0} was killed because memory ran out.", name);
  }
  const cause = signal ? t("Container {0} was terminated by signal {1}.", name, signal) : t("Container {0} exited with code {1}.", name, exitCode);
  return message ? `${cause} ${message}` : cause;
};

const waiting = (pod, status, warning) => {
  const { name, restartCount, lastState } = status;
  const { reason, message } = status.state.waiting;
  const found = { reason, since: pod.metadata.creationTimestamp };
  if (PULL_ERRORS.has(reason)) {
    return { ...found, text: t("The image {0} cannot be pulled: {1}", status.image, message ?? reason) };
  }
  if (reason === "CrashLoopBackOff") {
    const last = lastState?.terminated;
    const restartNote = t("It has been started {0} times.", restartCount + 1);
    return {
      ...found,
      reason: last?.reason === "OOMKilled" ? "OOMKilled" : reason,
      since: last?.finishedAt ?? found.since,
      text: last ? `${terminationMessage(pod, name, last)} ${restartNote}` : restartNote,
      more: ["logs", name, "previous"],
      crash: { container: name, previous: true, restartCount },
    };
  }
  if (!STARTING.has(reason) && reason) {
    return { ...found, text: t("Container {0} cannot be started: {1}", name, message ?? reason) };
  }
  if (since(pod.metadata.creationTimestamp) < GRACE_PERIOD_MS) {
    return null;
  }
  return warning
    ? { ...found, reason: warning.reason, text: t("Container {0} has not started yet: {1}", name, warning.message) }
    : { ...found, severity: "wait", reason: reason ?? "Waiting", text: t("Container {0} has not started yet.", name) };
};

const running = (pod, status, warning) => {
  const { name, lastState, restartCount } = status;
  const last = lastState?.terminated;
  if (last && (last.exitCode !== 0 || last.reason === "OOMKilled") && since(last.finishedAt) < RECENT_MS) {
    const restartNote = t("It has since restarted.");
    const crash = { container: name, previous: true, restartCount };
    return { reason: last.reason ?? "Error", severity: "wait", since: last.finishedAt, text: `${terminationMessage(pod, name, last)} ${restartNote}`, more: ["logs", name, "previous"], crash };
  }
  if (status.ready || since(status.state.running.startedAt) < GRACE_PERIOD_MS) {
    return null;
  }
  const detail = warning?.reason === "Unhealthy" ? warning.message : t("its readiness probe has not succeeded");
  return { reason: "NotReady", since: status.state.running.startedAt, text: t("Container {0} is running but not ready: {1}", name, detail), more: ["logs", name] };
};

const ofContainer = (pod, status, warning) => {
  if (status.state?.waiting) {
    return waiting(pod, status, warning);
  }
  if (status.state?.running) {
    return running(pod, status, warning);
  }
  const terminated = status.state?.terminated;
  const crash = { container: status.name, previous: false, restartCount: status.restartCount };
  return terminated && (terminated.exitCode !== 0 || terminated.reason === "OOMKilled")
    ? { reason: terminated.reason ?? "Error", since: terminated.finishedAt, text: terminationMessage(pod, status.name, terminated), more: ["logs", status.name], crash }
    : null;
};

const ofPod = (pod, events) => {
  const { status, metadata } = pod;
  if (status.phase === "Succeeded") {
    return [];
  }
  const warning = newest(events.filter(event => event.type === "Warning"));
  const scheduled = condition(pod, "PodScheduled");
  if (scheduled?.reason === "SchedulingGated") {
    const gates = (pod.spec.schedulingGates ?? []).map(({ name }) => name).join(", ");
    return [ofCondition(scheduled, t("Waiting for scheduling gates: {0}", gates), { severity: "wait" })];
  }
  if (scheduled?.status === "False") {
    return [ofCondition(scheduled, t("The Pod cannot be scheduled: {0}", scheduled.message))];
  }
  // Containers that wait for an init container are not a problem.
  const init = (status.initContainerStatuses ?? []).map(each => ofContainer(pod, each, warning)).filter(Boolean);
  const found = init.length ? init : (status.containerStatuses ?? []).map(each => ofContainer(pod, each, warning)).filter(Boolean);
  if (status.phase === "Failed" && (status.message || !found.length)) {
    return [{ reason: status.reason ?? "Failed", text: status.message ?? t("The Pod has failed."), since: metadata.creationTimestamp }];
  }
  if (!found.length && status.phase === "Pending" && warning && since(metadata.creationTimestamp) > GRACE_PERIOD_MS) {
    return [{ reason: warning.reason, text: warning.message, since: timeOf(warning) }];
  }
  return found;
};

/** A `generic` problem is hidden if the Pods have a more specific one. */
const tooFewReady = (ready, desired, object) =>
  ready < desired && since(object.metadata.creationTimestamp) > GRACE_PERIOD_MS
    ? [{ reason: "TooFewPods", severity: "wait", generic: true, text: t("Only {0} of {1} Pods are ready.", ready, desired) }]
    : [];

const ofDeployment = object => {
  const replicaFailure = condition(object, "ReplicaFailure");
  if (replicaFailure?.status === "True") {
    return [ofCondition(replicaFailure, t("Pods cannot be created: {0}", replicaFailure.message))];
  }
  const { readyReplicas = 0 } = object.status ?? {};
  const progress = condition(object, "Progressing");
  return progress?.status === "False"
    ? [ofCondition(progress, t("The rollout is not progressing: {0} of {1} Pods are ready.", readyReplicas, object.spec.replicas), { generic: true })]
    : tooFewReady(readyReplicas, object.spec.replicas, object);
};

const ofReplicaSet = object => {
  const replicaFailure = condition(object, "ReplicaFailure");
  return replicaFailure?.status === "True"
    ? [ofCondition(replicaFailure, t("Pods cannot be created: {0}", replicaFailure.message))]
    : tooFewReady(object.status?.readyReplicas ?? 0, object.spec.replicas, object);
};

const ofJob = object => {
  const failed = condition(object, "Failed");
  return failed?.status === "True" ? [ofCondition(failed, t("The Job has failed: {0}", failed.message))] : [];
};

const ofClaim = (object, events) => {
  const { phase } = object.status ?? {};
  const last = newest(events);
  if (phase === "Lost") {
    return [{ reason: "Lost", text: t("Its PersistentVolume no longer exists."), since: object.metadata.creationTimestamp }];
  }
  if (phase !== "Pending" || last?.reason === "WaitForFirstConsumer" || since(object.metadata.creationTimestamp) < GRACE_PERIOD_MS) {
    return [];
  }
  return [{ reason: last?.reason ?? "Pending", text: t("Waiting for a PersistentVolume: {0}", last?.message ?? t("no reason reported")), since: object.metadata.creationTimestamp }];
};

const ofNode = object => {
  const ready = condition(object, "Ready");
  if (ready?.status !== "True") {
    return [ready ? ofCondition(ready, t("The node is not ready: {0}", ready.message), { reason: "NotReady" }) : { reason: "NotReady", text: t("The node has never reported its status.") }];
  }
  return object.status.conditions
    .filter(({ type, status }) => type.endsWith("Pressure") && status === "True")
    .map(found => ofCondition(found, found.message, { reason: found.type }));
};

const ofNamespace = object =>
  since(object.metadata.deletionTimestamp) < GRACE_PERIOD_MS
    ? []
    : (object.status?.conditions ?? [])
        .filter(({ status }) => status === "True")
        .map(found => ofCondition(found, t("Deletion is blocked: {0}", found.message)));

/** Reports a Service's EndpointSlice that has no endpoints. */
const ofEndpoints = object =>
  object.endpoints?.length || since(object.metadata.creationTimestamp) < GRACE_PERIOD_MS
    ? []
    : [{ reason: "NoEndpoints", severity: "wait", text: t("The Service has no endpoints: no running Pod matches its selector.") }];

/** The conditions that most other kinds use to report health. */
const ofConditions = object =>
  ["Ready", "Available", "Healthy", "Established"]
    .map(type => condition(object, type))
    .filter(found => found?.status === "False")
    .map(found => ofCondition(found, found.message || `${found.type}: ${found.status}`));

const EXPLAINERS = {
  "core/pods": ofPod,
  "core/nodes": ofNode,
  "core/namespaces": ofNamespace,
  "core/persistentvolumeclaims": ofClaim,
  "apps/deployments": ofDeployment,
  "apps/replicasets": ofReplicaSet,
  "apps/statefulsets": object => tooFewReady(object.status?.readyReplicas ?? 0, object.spec.replicas, object),
  "apps/daemonsets": object => tooFewReady(object.status?.numberReady ?? 0, object.status?.desiredNumberScheduled ?? 0, object),
  "batch/jobs": ofJob,
  "discovery.k8s.io/endpointslices": ofEndpoints,
};

const stuckTerminating = ({ metadata }) =>
  metadata.deletionTimestamp && since(metadata.deletionTimestamp) > GRACE_PERIOD_MS && metadata.finalizers?.length
    ? [{ reason: "Terminating", severity: "wait", since: metadata.deletionTimestamp, text: t("Terminating for {0}, waiting for finalizers: {1}", age(metadata.deletionTimestamp), metadata.finalizers.join(", ")) }]
    : [];

/**
 * Returns an object's problems. Each has a `reason`, a `text`, a `severity` ("bad" or "wait") and `since`.
 * `more` is the tab with details, and `crash` identifies the container run that failed.
 */
export const explain = (kind, object, events) =>
  [...(EXPLAINERS[kind.id] ?? ofConditions)(object, events), ...stuckTerminating(object)].map(problem => ({ severity: "bad", ...problem }));

/** Returns the owner that users know. A Deployment's ReplicaSet is named after it, plus a hash. */
export const ownerOf = ({ metadata }) => {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const hash = metadata.labels?.["pod-template-hash"];
  return owner?.kind === "ReplicaSet" && hash && owner.name.endsWith(`-${hash}`)
    ? { apiVersion: "apps/v1", kind: "Deployment", name: owner.name.slice(0, -hash.length - 1) }
    : owner;
};
