// What can be done with several objects of a kind at once; only what their user may do is offered.
import { useState } from "preact/hooks";

import { pathOf } from "./kinds.js";
import { html } from "./markup.js";
import { Question } from "./question.js";
import { useRights } from "./rights.js";
import { cordon, label, remove, restart, RESTARTABLE, scale } from "./steps.js";
import { t } from "./words.js";

const AT_A_TIME = 6;

/** For rows of more than these, only rights in all namespaces count. */
const MOST_NAMESPACES = 5;

/** As in actions.js, but `run` takes the path of one object, what was typed, and its metadata. */
const actionsOf = (kind, count) =>
  [
    kind.scales && {
      title: t("Scale"),
      right: { verb: "patch", subresource: "scale" },
      input: { type: "number", min: 0, value: 1 },
      text: t("How many Pods shall each of the {0} have?", count),
      run: (path, replicas) => scale(path, Number(replicas)),
    },
    RESTARTABLE.has(kind.id) && {
      title: t("Restart"),
      right: { verb: "patch" },
      text: t("All Pods of the {0} are replaced, a few at a time.", count),
      run: path => restart(path),
    },
    ...(kind.id === "core/nodes"
      ? [
          { title: t("Cordon"), right: { verb: "patch" }, text: t("No new Pods go to the {0}; those that are there stay.", count), run: path => cordon(path, true) },
          { title: t("Uncordon"), right: { verb: "patch" }, text: t("New Pods may go to the {0} again.", count), run: path => cordon(path, false) },
        ]
      : []),
    {
      title: t("Label"),
      right: { verb: "patch" },
      input: { type: "text", pattern: "\\s*([^\\s=]+=\\S*|[^\\s=]+-)(\\s+([^\\s=]+=\\S*|[^\\s=]+-))*\\s*", placeholder: "tier=web old-", value: "" },
      text: t("Labels to set, or to take away with a minus at their end:"),
      run: (path, text) => label(path, text),
    },
    {
      title: t("Delete"),
      right: { verb: "delete" },
      danger: true,
      text: t("The {0} are deleted with all that they own. Nothing brings them back.", count),
      run: (path, _, { uid }) => remove(path, uid).catch(failure => (failure.code === 404 ? null : Promise.reject(failure))),
    },
  ].filter(Boolean);

/** Does it to a few at a time, and says at the end where it did not work. Another call tries only those again. */
const forAll = (kind, entries, run) => {
  let todo = entries.map(({ object }) => object.metadata);
  return async (value, say, signal) => {
    const left = [...todo];
    const failures = [];
    let done = entries.length - todo.length;
    const work = async () => {
      for (let each = left.shift(); each && !signal.aborted; each = left.shift()) {
        try {
          await run(pathOf(kind, each.namespace, each.name), value, each);
          say(t("{0} of {1}", ++done, entries.length));
        } catch ({ message }) {
          failures.push({ each, message });
        }
      }
    };
    await Promise.all(Array.from({ length: AT_A_TIME }, work));
    todo = failures.map(({ each }) => each);
    if (failures.length) {
      throw new Error(failures.map(({ each, message }) => `${each.name}: ${message}`).join("\n"));
    }
  };
};

/** Buttons for the chosen rows. */
export const Bulk = ({ kind, entries, leave }) => {
  const [asked, ask] = useState(null);
  const actions = actionsOf(kind, entries.length);
  const all = [...new Set(entries.map(({ object }) => object.metadata.namespace))];
  const namespaces = all.length > MOST_NAMESPACES ? [undefined] : all;
  const rights = useRights(kind, {}, actions.flatMap(({ right }) => namespaces.map(namespace => ({ ...right, namespace }))));
  const may = index => namespaces.every((_, at) => rights[index * namespaces.length + at]);
  const begin = action => ask({ ...action, run: forAll(kind, entries, action.run) });
  const close = () => ask(null);
  return html`<span class="actions" role="group" aria-label=${t("Chosen")}>
    <b>${t("{0} chosen", entries.length)}</b>
    ${actions.map((action, index) => may(index) && html`<button class=${action.danger ? "danger" : ""} onClick=${() => begin(action)}>${action.title}</button>`)}
    <button onClick=${leave}>${t("Choose none")}</button>
    ${asked && html`<${Question} action=${asked} close=${close} />`}
  </span>`;
};
