// Drains a node through the Eviction API, which respects PodDisruptionBudgets.
import { useEffect, useRef, useState } from "preact/hooks";

import { json, messageOf } from "./api.js";
import { Dialog } from "./dialog.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { FULL_OBJECTS, useList } from "./informer.js";
import { kinds, objectHref } from "./kinds.js";
import { cordon } from "./operations.js";
import { sleep } from "./time.js";

const RETRY_DELAY_MS = 3000;

const controllerOf = ({ metadata }) => metadata.ownerReferences?.find(({ controller }) => controller);

/** DaemonSet Pods and mirror Pods would return to the same node. */
const isNodeBound = pod => controllerOf(pod)?.kind === "DaemonSet" || pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;

const isFinished = ({ status }) => status.phase === "Succeeded" || status.phase === "Failed";
const isUnmanaged = pod => !controllerOf(pod) && !isFinished(pod);
const hasLocalData = pod => !isFinished(pod) && (pod.spec.volumes ?? []).some(({ emptyDir }) => emptyDir);

const evict = ({ metadata: { namespace, name, uid } }) => {
  const body = { apiVersion: "policy/v1", kind: "Eviction", metadata: { namespace, name }, deleteOptions: { preconditions: { uid } } };
  return json(`/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}/eviction`, { method: "POST", body });
};

/** Evicts the `remaining` Pods until aborted, and reports why an eviction is blocked. */
const drain = async (path, remaining, reportBlocked, signal) => {
  await cordon(path, true);
  while (!signal.aborted) {
    for (const pod of remaining().filter(({ metadata }) => !metadata.deletionTimestamp)) {
      if (signal.aborted) {
        return;
      }
      const reason = await evict(pod).then(() => "", error => (error.code === 404 ? "" : [messageOf(error), ...(error.causes ?? [])].join(" ")));
      reportBlocked(pod.metadata.uid, reason);
    }
    await sleep(RETRY_DELAY_MS, signal);
  }
};

const namesOf = pods => pods.map(({ metadata }) => metadata.name).join(", ");

const Confirmation = ({ pods, text }) => pods.length > 0 && html`<label><input type="checkbox" required /> <span>${text}</span></label>`;

const Plan = ({ name, pods, onStart, close }) => html`<form
  onSubmit=${event => {
    event.preventDefault();
    onStart();
  }}
>
  <p>${t("Cordons {0} and evicts {1} Pods, respecting PodDisruptionBudgets.", name, pods.length)}</p>
  <${Confirmation} pods=${pods.filter(isUnmanaged)} text=${t("These Pods have no controller and will not be recreated: {0}", namesOf(pods.filter(isUnmanaged)))} />
  <${Confirmation} pods=${pods.filter(hasLocalData)} text=${t("These Pods will lose the data in their emptyDir volumes: {0}", namesOf(pods.filter(hasLocalData)))} />
  <div class="bar">
    <button class="main">${t("Drain")}</button>
    <button type="button" onClick=${close}>${t("Cancel")}</button>
  </div>
</form>`;

const Progress = ({ total, pods, blocked, error, close }) => html`<form method="dialog">
  <progress max=${Math.max(total, 1)} value=${total ? total - pods.length : 1}></progress>
  <p role="status">${pods.length ? t("{0} of {1} Pods evicted.", total - pods.length, total) : t("The node is drained.")}</p>
  ${error && html`<p class="notice bad" role="alert">${error}</p>`}
  <ul class="blocked">
    ${pods.map(({ metadata: { uid, namespace, name, deletionTimestamp } }) => {
      const detail = deletionTimestamp ? t("Terminating.") : blocked[uid];
      return html`<li key=${uid}>
        <a href=${objectHref(kinds.get().get("core/pods"), namespace, name)}>${name}</a> ${detail && html`<span class=${deletionTimestamp ? "muted" : "state wait"}>${detail}</span>`}
      </li>`;
    })}
  </ul>
  <div class="bar"><button autofocus onClick=${close}>${pods.length && !error ? t("Stop") : t("Close")}</button></div>
</form>`;

/** The drain runs while this dialog is open. */
export const Drain = ({ object, path, close }) => {
  const { name } = object.metadata;
  const list = useList("/api/v1/pods", { fieldSelector: `spec.nodeName=${name}` }, FULL_OBJECTS);
  const pods = list.entries.map(entry => entry.object).filter(pod => !isNodeBound(pod));
  const evictable = useRef([]);
  // Stops evicting once the node is uncordoned, in case this dialog was left open.
  evictable.current = object.spec.unschedulable ? pods : [];
  const [total, setTotal] = useState(null);
  const [blocked, setBlocked] = useState({});
  const [error, setError] = useState(null);
  useEffect(() => {
    const abort = new AbortController();
    if (total !== null) {
      const reportBlocked = (uid, text) => setBlocked(all => ({ ...all, [uid]: text }));
      drain(path, () => evictable.current, reportBlocked, abort.signal).catch(error => setError(messageOf(error)));
    }
    return () => abort.abort();
  }, [total !== null]);
  const body = () => {
    if (list.state !== "ready") {
      return html`<p class="muted">${list.error?.message ?? t("Loading…")}</p>`;
    }
    return total === null
      ? html`<${Plan} name=${name} pods=${pods} onStart=${() => setTotal(pods.length)} close=${close} />`
      : html`<${Progress} total=${Math.max(total, pods.length)} pods=${pods} blocked=${blocked} error=${error} close=${close} />`;
  };
  return html`<${Dialog} title=${t("Drain")} close=${close}>${body()}<//>`;
};
