// Empties a node by evictions, which respect the budgets of its Pods.
import { useEffect, useRef, useState } from "preact/hooks";

import { json } from "./api.js";
import { Dialog } from "./dialog.js";
import { kinds, objectHref } from "./kinds.js";
import { useLive, WHOLE } from "./live.js";
import { html } from "./markup.js";
import { cordon } from "./steps.js";
import { pause } from "./time.js";
import { t } from "./words.js";

const AGAIN = 3000;

const controllerOf = ({ metadata }) => metadata.ownerReferences?.find(({ controller }) => controller);

/** Pods that would come back to the same node. */
const stays = pod => controllerOf(pod)?.kind === "DaemonSet" || pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;

const isFinished = ({ status }) => status.phase === "Succeeded" || status.phase === "Failed";
const isLost = pod => !controllerOf(pod) && !isFinished(pod);
const losesFiles = pod => !isFinished(pod) && (pod.spec.volumes ?? []).some(({ emptyDir }) => emptyDir);

const evict = ({ metadata: { namespace, name, uid } }) => {
  const body = { apiVersion: "policy/v1", kind: "Eviction", metadata: { namespace, name }, deleteOptions: { preconditions: { uid } } };
  return json(`/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}/eviction`, { method: "POST", body });
};

/** Asks again for what a budget holds up. `left` gives the Pods that are still there, `say` takes what holds one up. */
const drain = async (path, left, say, signal) => {
  await cordon(path, true);
  while (!signal.aborted) {
    for (const pod of left().filter(({ metadata }) => !metadata.deletionTimestamp)) {
      if (signal.aborted) {
        return;
      }
      const told = await evict(pod).then(() => "", failure => (failure.code === 404 ? "" : [failure.message, ...(failure.causes ?? [])].join(" ")));
      say(pod.metadata.uid, told);
    }
    await pause(AGAIN, signal);
  }
};

const namesOf = pods => pods.map(({ metadata }) => metadata.name).join(", ");

const Consent = ({ pods, text }) => pods.length > 0 && html`<label><input type="checkbox" required /> <span>${text}</span></label>`;

const Plan = ({ name, pods, begin, close }) => html`<form
  onSubmit=${event => {
    event.preventDefault();
    begin();
  }}
>
  <p>${t("No new Pods go to {0}, and {1} are moved away, as far as their budgets allow.", name, pods.length)}</p>
  <${Consent} pods=${pods.filter(isLost)} text=${t("Nothing brings these back: {0}", namesOf(pods.filter(isLost)))} />
  <${Consent} pods=${pods.filter(losesFiles)} text=${t("These lose the files of their emptyDir volumes: {0}", namesOf(pods.filter(losesFiles)))} />
  <div class="bar">
    <button class="main">${t("Drain")}</button>
    <button type="button" onClick=${close}>${t("Cancel")}</button>
  </div>
</form>`;

const Progress = ({ total, pods, held, failure, close }) => html`<form method="dialog">
  <progress max=${Math.max(total, 1)} value=${total ? total - pods.length : 1}></progress>
  <p role="status">${pods.length ? t("{0} of {1} Pods have left.", total - pods.length, total) : t("The node is empty.")}</p>
  ${failure && html`<p class="notice bad" role="alert">${failure}</p>`}
  <ul class="held">
    ${pods.map(({ metadata: { uid, namespace, name, deletionTimestamp } }) => {
      const why = deletionTimestamp ? t("It is ending.") : held[uid];
      return html`<li key=${uid}>
        <a href=${objectHref(kinds.get().get("core/pods"), namespace, name)}>${name}</a> ${why && html`<span class=${deletionTimestamp ? "quiet" : "state wait"}>${why}</span>`}
      </li>`;
    })}
  </ul>
  <div class="bar"><button autofocus onClick=${close}>${pods.length && !failure ? t("Stop") : t("Close")}</button></div>
</form>`;

/** Goes on for as long as it is open. */
export const Drain = ({ object, path, close }) => {
  const { name } = object.metadata;
  const live = useLive("/api/v1/pods", { fieldSelector: `spec.nodeName=${name}` }, WHOLE);
  const pods = live.entries.map(entry => entry.object).filter(pod => !stays(pod));
  const now = useRef([]);
  // Once the node is open again, its Pods are there to stay: this window may have been forgotten.
  now.current = object.spec.unschedulable ? pods : [];
  const [total, begin] = useState(null);
  const [held, hold] = useState({});
  const [failure, fail] = useState(null);
  useEffect(() => {
    const abort = new AbortController();
    if (total !== null) {
      const say = (uid, text) => hold(all => ({ ...all, [uid]: text }));
      drain(path, () => now.current, say, abort.signal).catch(failed => fail(failed.message));
    }
    return () => abort.abort();
  }, [total !== null]);
  const body = () => {
    if (live.state !== "ready") {
      return html`<p class="quiet">${live.failure?.message ?? t("Loading…")}</p>`;
    }
    return total === null
      ? html`<${Plan} name=${name} pods=${pods} begin=${() => begin(pods.length)} close=${close} />`
      : html`<${Progress} total=${Math.max(total, pods.length)} pods=${pods} held=${held} failure=${failure} close=${close} />`;
  };
  return html`<${Dialog} title=${t("Drain")} close=${close}>${body()}<//>`;
};
