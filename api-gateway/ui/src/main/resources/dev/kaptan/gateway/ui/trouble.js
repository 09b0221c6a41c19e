// Says in plain sentences what is wrong with an object, from its status and its events.
import { age } from "./time.js";
import { t } from "./words.js";

const SOON = 30_000;
const RECENT = 10 * 60_000;
const PULLING = new Set(["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError"]);
const STARTING = new Set(["ContainerCreating", "PodInitializing"]);

const since = timestamp => (timestamp ? Date.now() - Date.parse(timestamp) : 0);

export const timeOf = event =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp;

const newest = events => events.reduce((last, event) => (!last || timeOf(event) > timeOf(last) ? event : last), undefined);

/** Custom resources may have anything of that name. */
export const conditionsOf = ({ status }) => (Array.isArray(status?.conditions) ? status.conditions.filter(Boolean) : []);

const condition = (object, type) => conditionsOf(object).find(found => found.type === type);

const ofCondition = (found, text, more) => ({ reason: found.reason || found.type, text, since: found.lastTransitionTime, ...more });

const memoryLimit = (pod, name) =>
  [...(pod.spec.containers ?? []), ...(pod.spec.initContainers ?? [])].find(container => container.name === name)?.resources?.limits?.memory;

/** Why a container has ended. */
const ending = (pod, name, { reason, exitCode, signal, message }) => {
  if (reason === "OOMKilled") {
    const limit = memoryLimit(pod, name);
    return limit
      ? t("Container {0} needed more memory than its limit of {1} and was killed.", name, limit)
      : t("Container {0} was killed because memory ran out.", name);
  }
  const how = signal ? t("Container {0} was ended by signal {1}.", name, signal) : t("Container {0} ended with exit code {1}.", name, exitCode);
  return message ? `${how} ${message}` : how;
};

const waiting = (pod, status, warning) => {
  const { name, restartCount, lastState } = status;
  const { reason, message } = status.state.waiting;
  const found = { reason, since: pod.metadata.creationTimestamp };
  if (PULLING.has(reason)) {
    return { ...found, text: t("The image {0} cannot be pulled: {1}", status.image, message ?? reason) };
  }
  if (reason === "CrashLoopBackOff") {
    const last = lastState?.terminated;
    const again = t("It has been started {0} times; its log may say why.", restartCount + 1);
    return {
      ...found,
      reason: last?.reason === "OOMKilled" ? "OOMKilled" : reason,
      since: last?.finishedAt ?? found.since,
      text: last ? `${ending(pod, name, last)} ${again}` : again,
      more: ["logs", name, "previous"],
      crash: { container: name, previous: true, restartCount },
    };
  }
  if (!STARTING.has(reason) && reason) {
    return { ...found, text: t("Container {0} cannot be started: {1}", name, message ?? reason) };
  }
  if (since(pod.metadata.creationTimestamp) < SOON) {
    return null;
  }
  return warning
    ? { ...found, reason: warning.reason, text: t("Container {0} is not started yet: {1}", name, warning.message) }
    : { ...found, tone: "wait", reason: reason ?? "Waiting", text: t("Container {0} is not started yet.", name) };
};

const running = (pod, status, warning) => {
  const { name, lastState, restartCount } = status;
  const last = lastState?.terminated;
  if (last && (last.exitCode !== 0 || last.reason === "OOMKilled") && since(last.finishedAt) < RECENT) {
    const again = t("It runs again since then.");
    const crash = { container: name, previous: true, restartCount };
    return { reason: last.reason ?? "Error", tone: "wait", since: last.finishedAt, text: `${ending(pod, name, last)} ${again}`, more: ["logs", name, "previous"], crash };
  }
  if (status.ready || since(status.state.running.startedAt) < SOON) {
    return null;
  }
  const why = warning?.reason === "Unhealthy" ? warning.message : t("its readiness probe has not succeeded");
  return { reason: "NotReady", since: status.state.running.startedAt, text: t("Container {0} runs, but is not ready: {1}", name, why), more: ["logs", name] };
};

const ofContainer = (pod, status, warning) => {
  if (status.state?.waiting) {
    return waiting(pod, status, warning);
  }
  if (status.state?.running) {
    return running(pod, status, warning);
  }
  const ended = status.state?.terminated;
  const crash = { container: status.name, previous: false, restartCount: status.restartCount };
  return ended && (ended.exitCode !== 0 || ended.reason === "OOMKilled")
    ? { reason: ended.reason ?? "Error", since: ended.finishedAt, text: ending(pod, status.name, ended), more: ["logs", status.name], crash }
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
    return [ofCondition(scheduled, t("Its scheduling gates are closed: {0}", gates), { tone: "wait" })];
  }
  if (scheduled?.status === "False") {
    return [ofCondition(scheduled, t("No node can take it: {0}", scheduled.message))];
  }
  // Containers that wait for those before them are fine.
  const init = (status.initContainerStatuses ?? []).map(each => ofContainer(pod, each, warning)).filter(Boolean);
  const found = init.length ? init : (status.containerStatuses ?? []).map(each => ofContainer(pod, each, warning)).filter(Boolean);
  if (status.phase === "Failed" && (status.message || !found.length)) {
    return [{ reason: status.reason ?? "Failed", text: status.message ?? t("It has failed."), since: metadata.creationTimestamp }];
  }
  if (!found.length && status.phase === "Pending" && warning && since(metadata.creationTimestamp) > SOON) {
    return [{ reason: warning.reason, text: warning.message, since: timeOf(warning) }];
  }
  return found;
};

/** What is `vague` gives way to what the Pods say. */
const tooFew = (ready, wanted, object) =>
  ready < wanted && since(object.metadata.creationTimestamp) > SOON
    ? [{ reason: "TooFewPods", tone: "wait", vague: true, text: t("Only {0} of {1} Pods are ready.", ready, wanted) }]
    : [];

const ofDeployment = object => {
  const failure = condition(object, "ReplicaFailure");
  if (failure?.status === "True") {
    return [ofCondition(failure, t("New Pods are refused: {0}", failure.message))];
  }
  const { readyReplicas = 0 } = object.status ?? {};
  const progress = condition(object, "Progressing");
  return progress?.status === "False"
    ? [ofCondition(progress, t("The roll-out makes no progress: {0} of {1} Pods are ready.", readyReplicas, object.spec.replicas), { vague: true })]
    : tooFew(readyReplicas, object.spec.replicas, object);
};

const ofReplicaSet = object => {
  const failure = condition(object, "ReplicaFailure");
  return failure?.status === "True"
    ? [ofCondition(failure, t("New Pods are refused: {0}", failure.message))]
    : tooFew(object.status?.readyReplicas ?? 0, object.spec.replicas, object);
};

const ofJob = object => {
  const failed = condition(object, "Failed");
  return failed?.status === "True" ? [ofCondition(failed, t("The Job has failed: {0}", failed.message))] : [];
};

const ofClaim = (object, events) => {
  const { phase } = object.status ?? {};
  const last = newest(events);
  if (phase === "Lost") {
    return [{ reason: "Lost", text: t("Its volume is gone."), since: object.metadata.creationTimestamp }];
  }
  if (phase !== "Pending" || last?.reason === "WaitForFirstConsumer" || since(object.metadata.creationTimestamp) < SOON) {
    return [];
  }
  return [{ reason: last?.reason ?? "Pending", text: t("It waits for a volume: {0}", last?.message ?? t("nobody says why")), since: object.metadata.creationTimestamp }];
};

const ofNode = object => {
  const ready = condition(object, "Ready");
  if (ready?.status !== "True") {
    return [ready ? ofCondition(ready, t("The node is not ready: {0}", ready.message), { reason: "NotReady" }) : { reason: "NotReady", text: t("The node has never reported.") }];
  }
  return object.status.conditions
    .filter(({ type, status }) => type.endsWith("Pressure") && status === "True")
    .map(found => ofCondition(found, found.message, { reason: found.type }));
};

const ofNamespace = object =>
  since(object.metadata.deletionTimestamp) < SOON
    ? []
    : (object.status?.conditions ?? [])
        .filter(({ status }) => status === "True")
        .map(found => ofCondition(found, t("Its deletion does not end: {0}", found.message)));

/** The endpoints of a Service; those that nobody else fills are empty without Pods. */
const ofEndpoints = object =>
  object.endpoints?.length || since(object.metadata.creationTimestamp) < SOON
    ? []
    : [{ reason: "NoEndpoints", tone: "wait", text: t("No Pod answers for this Service: none that runs has the labels of its selector.") }];

/** What most other kinds say of themselves. */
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
  "apps/statefulsets": object => tooFew(object.status?.readyReplicas ?? 0, object.spec.replicas, object),
  "apps/daemonsets": object => tooFew(object.status?.numberReady ?? 0, object.status?.desiredNumberScheduled ?? 0, object),
  "batch/jobs": ofJob,
  "discovery.k8s.io/endpointslices": ofEndpoints,
};

const stuck = ({ metadata }) =>
  metadata.deletionTimestamp && since(metadata.deletionTimestamp) > SOON && metadata.finalizers?.length
    ? [{ reason: "Terminating", tone: "wait", since: metadata.deletionTimestamp, text: t("It is being deleted for {0}. This waits for its finalizers: {1}", age(metadata.deletionTimestamp), metadata.finalizers.join(", ")) }]
    : [];

/**
 * The troubles of an object: `reason`, `text`, `tone` ("bad" or "wait"), `since`, and in `more` the
 * tab that tells more. `crash` identifies the container run that failed.
 */
export const explain = (kind, object, events) =>
  [...(EXPLAINERS[kind.id] ?? ofConditions)(object, events), ...stuck(object)].map(trouble => ({ tone: "bad", ...trouble }));

/** What people know an object by. A ReplicaSet of a Deployment has its name and a hash. */
export const ownerOf = ({ metadata }) => {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const hash = metadata.labels?.["pod-template-hash"];
  return owner?.kind === "ReplicaSet" && hash && owner.name.endsWith(`-${hash}`)
    ? { apiVersion: "apps/v1", kind: "Deployment", name: owner.name.slice(0, -hash.length - 1) }
    : owner;
};
