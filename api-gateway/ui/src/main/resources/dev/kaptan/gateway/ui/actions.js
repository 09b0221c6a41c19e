// What can be done with an object; only what its user may do is offered.
import { useState } from "preact/hooks";

import { json } from "./api.js";
import { Drain } from "./drain.js";
import { listHref, pathOf } from "./kinds.js";
import { html } from "./markup.js";
import { Question } from "./question.js";
import { useRights } from "./rights.js";
import { ROLLED_BACK, RollBack } from "./roll-back.js";
import { cordon, patch, remove, restart, RESTARTABLE, scale } from "./steps.js";
import { t } from "./words.js";

const jobOf = ({ metadata, spec }) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: {
    ...spec.jobTemplate.metadata,
    generateName: `${metadata.name}-manual-`,
    annotations: { ...spec.jobTemplate.metadata?.annotations, "cronjob.kubernetes.io/instantiate": "manual" },
    ownerReferences: [{ apiVersion: "batch/v1", kind: "CronJob", name: metadata.name, uid: metadata.uid, controller: true }],
  },
  spec: spec.jobTemplate.spec,
});

const ofNode = ({ metadata: { name }, spec = {} }, path) => {
  const { unschedulable } = spec;
  return [
    {
      title: unschedulable ? t("Uncordon") : t("Cordon"),
      right: { verb: "patch" },
      text: unschedulable ? t("New Pods may go to {0} again.", name) : t("No new Pods go to {0}; those that are there stay.", name),
      run: () => cordon(path, !unschedulable),
    },
    { title: t("Drain"), right: { verb: "create", group: "", resource: "pods", subresource: "eviction", name: undefined }, dialog: Drain },
  ];
};

const ofCronJob = (object, path) => {
  const { name, namespace } = object.metadata;
  const { suspend } = object.spec;
  return [
    {
      title: t("Run now"),
      right: { verb: "create", group: "batch", resource: "jobs", name: undefined },
      text: t("A Job is made as if its time had come."),
      run: () => json(`/apis/batch/v1/namespaces/${encodeURIComponent(namespace)}/jobs`, { method: "POST", body: jobOf(object) }),
    },
    {
      title: suspend ? t("Resume") : t("Suspend"),
      right: { verb: "patch" },
      text: suspend ? t("{0} makes Jobs again.", name) : t("{0} makes no further Jobs.", name),
      run: () => patch(path, { spec: { suspend: !suspend } }),
    },
  ];
};

/** Each with the right that it takes, and what a Question asks about it, or a `dialog` of its own. */
const actionsOf = (kind, object, path) => {
  const { name, uid } = object.metadata;
  return [
    kind.scales && {
      title: t("Scale"),
      right: { verb: "patch", subresource: "scale" },
      input: { type: "number", min: 0, value: object.spec?.replicas ?? 1 },
      text: t("How many Pods shall {0} have?", name),
      run: replicas => scale(path, Number(replicas)),
    },
    RESTARTABLE.has(kind.id) && {
      title: t("Restart"),
      right: { verb: "patch" },
      text: t("All Pods of {0} are replaced, a few at a time.", name),
      run: () => restart(path),
    },
    ROLLED_BACK.has(kind.id) && { title: t("Roll back"), right: { verb: "patch" }, dialog: RollBack },
    ...(kind.id === "core/nodes" ? ofNode(object, path) : []),
    ...(kind.id === "batch/cronjobs" ? ofCronJob(object, path) : []),
    {
      title: t("Delete"),
      right: { verb: "delete" },
      danger: true,
      text: t("{0} {1} is deleted with all that it owns. Nothing brings it back.", kind.name, name),
      run: async () => {
        await remove(path, uid);
        location.hash = listHref(kind);
      },
    },
  ].filter(Boolean);
};

export const Actions = ({ kind, object }) => {
  const { name, namespace } = object.metadata;
  const path = pathOf(kind, namespace, name);
  const actions = actionsOf(kind, object, path);
  const rights = useRights(kind, object.metadata, actions.map(({ right }) => right));
  const [asked, ask] = useState(null);
  const close = () => ask(null);
  return html`<span class="actions">
    ${actions.map((action, index) => rights[index] && html`<button class=${action.danger ? "danger" : ""} onClick=${() => ask(action)}>${action.title}</button>`)}
    ${asked && (asked.dialog ? html`<${asked.dialog} kind=${kind} object=${object} path=${path} close=${close} />` : html`<${Question} action=${asked} close=${close} />`)}
  </span>`;
};
