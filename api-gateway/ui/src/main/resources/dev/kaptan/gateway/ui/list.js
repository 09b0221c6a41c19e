import { useMemo, useState } from "preact/hooks";

import { Bulk } from "./bulk.js";
import { columnsOf, LAST_SEEN } from "./columns.js";
import { Grid } from "./grid.js";
import { idOf, objectHref, pathOf } from "./kinds.js";
import { useLive } from "./live.js";
import { html } from "./markup.js";
import { useMetrics } from "./metrics.js";
import { t } from "./words.js";

const texts = new WeakMap();

/** What the filter looks at: cells, namespace and labels. */
const textOf = entry => {
  if (!texts.has(entry)) {
    const { namespace, labels = {} } = entry.object.metadata;
    const all = [...entry.cells, namespace, ...Object.entries(labels).map(pair => pair.join("="))];
    texts.set(entry, all.join("\n").toLowerCase());
  }
  return texts.get(entry);
};

const matching = (entries, filter) => {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  return words.length ? entries.filter(entry => words.every(word => textOf(entry).includes(word))) : entries;
};

const MEASURED = { "core/pods": "pods", "core/nodes": "nodes" };

/** The words for several objects of a kind: NetworkPolicy becomes NetworkPolicies. */
export const titleOf = ({ name, plural }) => {
  let same = 0;
  while (same < name.length && name[same].toLowerCase() === plural[same]) {
    same++;
  }
  return name.slice(0, same) + plural.slice(same);
};

export const List = ({ kind, namespace }) => {
  const [filter, setFilter] = useState("");
  const [wide, setWide] = useState(false);
  const [picked, pick] = useState(new Set());
  const events = kind.name === "Event";
  const live = useLive(pathOf(kind, namespace), events ? { includeObject: "Object" } : {}, { table: true, watch: kind.verbs.includes("watch") });
  const usage = useMetrics(MEASURED[kind.id], namespace);
  const entries = useMemo(() => matching(live.entries, filter), [live.entries, filter]);
  const columns = columnsOf(live.columns, { namespaces: kind.namespaced && !namespace, wide, usage });
  // What the filter hides is not changed.
  const chosen = entries.filter(({ object }) => picked.has(idOf(object)));
  const changeable = kind.verbs.includes("patch") || kind.verbs.includes("delete");
  const number = filter ? t("{0} of {1}", entries.length, live.total) : live.total;
  return html`<div class="page list">
    <header class="bar">
      <h1>${titleOf(kind)} <small>${live.state !== "loading" && live.state !== "refused" && number}</small></h1>
      <input id="filter" type="search" placeholder=${t("Filter by name, state or label (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      <label><input type="checkbox" checked=${wide} onChange=${event => setWide(event.target.checked)} /> ${t("All columns")}</label>
    </header>
    ${chosen.length > 0 && html`<${Bulk} kind=${kind} entries=${chosen} leave=${() => pick(new Set())} />`}
    ${live.state === "refused" &&
    html`<div class="notice bad" role="alert">
      <p>${live.failure.message}</p>
      ${kind.namespaced && !namespace && live.failure.code === 403 && html`<p>${t("Choose a namespace that you may see.")}</p>`}
    </div>`}
    ${live.state === "loading" && html`<p class="quiet" aria-busy="true">${t("Loading…")}</p>`}
    ${live.state === "ready" && !entries.length && html`<p class="quiet">${filter ? t("Nothing matches.") : t("There are none.")}</p>`}
    ${entries.length > 0 &&
    html`<${Grid} columns=${columns} entries=${entries} keys=${true} first=${events ? LAST_SEEN : null} picked=${changeable && picked} pick=${pick} hrefOf=${({ object: { metadata } }) => objectHref(kind, metadata.namespace, metadata.name)} />`}
  </div>`;
};
