import { useMemo, useState } from "preact/hooks";

import { BulkActions } from "./bulk.js";
import { columnsOf, LAST_SEEN } from "./columns.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { useList } from "./informer.js";
import { idOf, objectHref, pathOf } from "./kinds.js";
import { useMetrics } from "./metrics.js";
import { Table } from "./table.js";

const searchTexts = new WeakMap();

/** The text that the filter searches: cells, namespace and labels. */
const searchTextOf = entry => {
  if (!searchTexts.has(entry)) {
    const { namespace, labels = {} } = entry.object.metadata;
    const all = [...entry.cells, namespace, ...Object.entries(labels).map(pair => pair.join("="))];
    searchTexts.set(entry, all.join("\n").toLowerCase());
  }
  return searchTexts.get(entry);
};

const matching = (entries, filter) => {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  return words.length ? entries.filter(entry => words.every(word => searchTextOf(entry).includes(word))) : entries;
};

const METRICS_RESOURCES = { "core/pods": "pods", "core/nodes": "nodes" };

/** Returns the plural of a kind, such as NetworkPolicies for NetworkPolicy. */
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
  const [selected, setSelected] = useState(new Set());
  const events = kind.name === "Event";
  const list = useList(pathOf(kind, namespace), events ? { includeObject: "Object" } : {}, { table: true, watch: kind.verbs.includes("watch") });
  const usage = useMetrics(METRICS_RESOURCES[kind.id], namespace);
  const entries = useMemo(() => matching(list.entries, filter), [list.entries, filter]);
  const columns = columnsOf(list.columns, { namespaces: kind.namespaced && !namespace, wide, usage });
  // Actions never apply to rows that the filter hides.
  const selectedEntries = entries.filter(({ object }) => selected.has(idOf(object)));
  const changeable = kind.verbs.includes("patch") || kind.verbs.includes("delete");
  const number = filter ? t("{0} of {1}", entries.length, list.total) : list.total;
  return html`<div class="page list">
    <header class="bar">
      <h1>${titleOf(kind)} <small>${list.state !== "loading" && list.state !== "rejected" && number}</small></h1>
      <input id="filter" type="search" placeholder=${t("Filter by name, state or label (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      <label><input type="checkbox" checked=${wide} onChange=${event => setWide(event.target.checked)} /> ${t("All columns")}</label>
    </header>
    ${selectedEntries.length > 0 && html`<${BulkActions} kind=${kind} entries=${selectedEntries} onClear=${() => setSelected(new Set())} />`}
    ${list.state === "rejected" &&
    html`<div class="notice bad" role="alert">
      <p>${list.error.message}</p>
      ${kind.namespaced && !namespace && list.error.code === 403 && html`<p>${t("Select a namespace that you have access to.")}</p>`}
    </div>`}
    ${list.state === "loading" && html`<p class="muted" aria-busy="true">${t("Loading…")}</p>`}
    ${list.state === "ready" && !entries.length && html`<p class="muted">${filter ? t("Nothing matches.") : t("No resources found.")}</p>`}
    ${entries.length > 0 &&
    html`<${Table} columns=${columns} entries=${entries} keys=${true} sortedBy=${events ? LAST_SEEN : null} selected=${changeable && selected} setSelected=${setSelected} hrefOf=${({ object: { metadata } }) => objectHref(kind, metadata.namespace, metadata.name)} />`}
  </div>`;
};
