// Actions on one object. Only those that the user is authorized for are shown.
import { useState } from "preact/hooks";

import { json } from "./api.js";
import { ConfirmDialog } from "./confirm-dialog.js";
import { Drain } from "./drain.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { listHref, pathOf } from "./kinds.js";
import { cordon, patch, remove, restart, RESTARTABLE, scale } from "./operations.js";
import { usePermissions } from "./permissions.js";
import { revisionResource, Rollback, ROLLBACK_KINDS } from "./rollback.js";

const jobOf = ({ metadata, spec }) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: {
    labels: spec.jobTemplate.metadata?.labels,
    generateName: `${metadata.name}-manual-`,
    annotations: { "cronjob.kubernetes.io/instantiate": "manual", ...spec.jobTemplate.metadata?.annotations },
    ownerReferences: [{ apiVersion: "batch/v1", kind: "CronJob", name: metadata.name, uid: metadata.uid, controller: true }],
  },
  spec: spec.jobTemplate.spec,
});

const nodeActions = ({ metadata: { name }, spec = {} }, path) => {
  const { unschedulable } = spec;
  return [
    {
      title: unschedulable ? t("Uncordon") : t("Cordon"),
      permission: { verb: "patch" },
      text: unschedulable ? t("Marks {0} as schedulable.", name) : t("Marks {0} as unschedulable. Running Pods are not affected.", name),
      run: () => cordon(path, !unschedulable),
    },
    {
      title: t("Drain"),
      permission: [{ verb: "patch" }, { verb: "list", resource: "pods", name: undefined }, { verb: "create", resource: "pods", subresource: "eviction", name: undefined }],
      dialog: Drain,
    },
  ];
};

const cronJobActions = (object, path) => {
  const { name, namespace } = object.metadata;
  const { suspend } = object.spec;
  return [
    {
      title: t("Run now"),
      permission: { verb: "create", group: "batch", resource: "jobs", name: undefined },
      text: t("Creates a Job from this CronJob now."),
      run: () => json(`/apis/batch/v1/namespaces/${encodeURIComponent(namespace)}/jobs`, { method: "POST", body: jobOf(object) }),
    },
    {
      title: suspend ? t("Resume") : t("Suspend"),
      permission: { verb: "patch" },
      text: suspend ? t("{0} will create Jobs again.", name) : t("{0} will create no more Jobs.", name),
      run: () => patch(path, { spec: { suspend: !suspend } }),
    },
  ];
};

/** Each action has the `permission` it needs, or several, and either the fields of a ConfirmDialog or its own `dialog`. */
const actionsOf = (kind, object, path) => {
  const { name, uid } = object.metadata;
  return [
    kind.scalable && {
      title: t("Scale"),
      permission: { verb: "patch", subresource: "scale" },
      input: { type: "number", min: 0, value: object.spec?.replicas ?? 1 },
      text: t("Replicas for {0}:", name),
      run: replicas => scale(path, Number(replicas)),
    },
    RESTARTABLE.has(kind.id) && {
      title: t("Restart"),
      permission: { verb: "patch" },
      text: t("Starts a rolling restart of {0}.", name),
      run: () => restart(path),
    },
    ROLLBACK_KINDS.has(kind.id) && { title: t("Roll back"), permission: [{ verb: "patch" }, { verb: "list", resource: revisionResource(kind), name: undefined }], dialog: Rollback },
    ...(kind.id === "core/nodes" ? nodeActions(object, path) : []),
    ...(kind.id === "batch/cronjobs" ? cronJobActions(object, path) : []),
    {
      title: t("Delete"),
      permission: { verb: "delete" },
      danger: true,
      text: t("Deletes {0} {1} and its dependents. This cannot be undone.", kind.name, name),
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
  const needed = actions.flatMap(({ permission }) => permission);
  const granted = usePermissions(kind, object.metadata, needed);
  const isAllowed = ({ permission }) => [permission].flat().every(each => granted[needed.indexOf(each)]);
  const [pending, setPending] = useState(null);
  const close = () => setPending(null);
  return html`<span class="actions">
    ${actions.map(action => isAllowed(action) && html`<button class=${action.danger ? "danger" : ""} onClick=${() => setPending(action)}>${action.title}</button>`)}
    ${pending && (pending.dialog ? html`<${pending.dialog} kind=${kind} object=${object} path=${path} close=${close} />` : html`<${ConfirmDialog} action=${pending} close=${close} />`)}
  </span>`;
};
