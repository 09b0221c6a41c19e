// Actions on several objects of one kind. Only those that the user is authorized for are shown.
import { useState } from "preact/hooks";

import { messageOf } from "./api.js";
import { ConfirmDialog } from "./confirm-dialog.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { pathOf } from "./kinds.js";
import { cordon, label, remove, restart, RESTARTABLE, scale } from "./operations.js";
import { usePermissions } from "./permissions.js";

const CONCURRENCY = 6;

/** For a selection from more namespaces, only cluster-wide permissions are checked. */
const MAX_NAMESPACES = 5;

/** As in actions.js, but `run` takes one object's path, the input value, the object's metadata and the state of the checkbox. */
const actionsOf = (kind, count) =>
  [
    kind.scalable && {
      title: t("Scale"),
      permission: { verb: "patch", subresource: "scale" },
      input: { type: "number", min: 0, value: 1 },
      text: t("Replicas for each of the {0} workloads:", count),
      run: (path, replicas) => scale(path, Number(replicas)),
    },
    RESTARTABLE.has(kind.id) && {
      title: t("Restart"),
      permission: { verb: "patch" },
      text: t("Starts a rolling restart of {0} workloads.", count),
      run: path => restart(path),
    },
    ...(kind.id === "core/nodes"
      ? [
          { title: t("Cordon"), permission: { verb: "patch" }, text: t("Marks {0} nodes as unschedulable. Running Pods are not affected.", count), run: path => cordon(path, true) },
          { title: t("Uncordon"), permission: { verb: "patch" }, text: t("Marks {0} nodes as schedulable.", count), run: path => cordon(path, false) },
        ]
      : []),
    {
      title: t("Label"),
      permission: { verb: "patch" },
      input: { type: "text", pattern: "\\s*([^\\s=]+=\\S*|[^\\s=]+-)(\\s+([^\\s=]+=\\S*|[^\\s=]+-))*\\s*", placeholder: "tier=web old-", value: "" },
      text: t("Labels to set (key=value) or remove (key-):"),
      option: t("Overwrite existing values"),
      run: (path, text, { labels }, overwrite) => label(path, text, labels, overwrite),
    },
    {
      title: t("Delete"),
      permission: { verb: "delete" },
      danger: true,
      text: t("Deletes {0} objects and their dependents. This cannot be undone.", count),
      run: (path, _, { uid }) => remove(path, uid).catch(error => (error.code === 404 ? null : Promise.reject(error))),
    },
  ].filter(Boolean);

/** Runs an action on all entries and reports the failures at the end. Another call retries only those. */
const forAll = (kind, entries, run) => {
  let remaining = entries.map(({ object }) => object.metadata);
  return async (value, setProgress, signal, checked) => {
    const queue = [...remaining];
    const failures = [];
    let done = entries.length - remaining.length;
    const work = async () => {
      for (let each = queue.shift(); each && !signal.aborted; each = queue.shift()) {
        try {
          await run(pathOf(kind, each.namespace, each.name), value, each, checked);
          setProgress(t("{0} of {1}", ++done, entries.length));
        } catch (error) {
          failures.push({ each, message: messageOf(error) });
        }
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    remaining = failures.map(({ each }) => each);
    if (failures.length) {
      throw new Error(failures.map(({ each, message }) => `${each.name}: ${message}`).join("\n"));
    }
  };
};

/** The action buttons for the selected rows. */
export const BulkActions = ({ kind, entries, onClear }) => {
  const [pending, setPending] = useState(null);
  const actions = actionsOf(kind, entries.length);
  const all = [...new Set(entries.map(({ object }) => object.metadata.namespace))];
  const namespaces = all.length > MAX_NAMESPACES ? [undefined] : all;
  const permissions = usePermissions(kind, {}, actions.flatMap(({ permission }) => namespaces.map(namespace => ({ ...permission, namespace }))));
  const isAllowed = index => namespaces.every((_, at) => permissions[index * namespaces.length + at]);
  const nameOf = ({ object: { metadata } }) => `${kind.name} ${[metadata.namespace, metadata.name].filter(Boolean).join("/")}`;
  const start = action => setPending({ ...action, names: entries.map(nameOf).sort(), run: forAll(kind, entries, action.run) });
  const close = () => setPending(null);
  return html`<span class="actions selection" role="group" aria-label=${t("Selected")}>
    <b>${t("{0} selected", entries.length)}</b>
    ${actions.map((action, index) => isAllowed(index) && html`<button class=${action.danger ? "danger" : ""} onClick=${() => start(action)}>${action.title}</button>`)}
    <button onClick=${onClear}>${t("Clear selection")}</button>
    ${pending && html`<${ConfirmDialog} action=${pending} close=${close} />`}
  </span>`;
};
