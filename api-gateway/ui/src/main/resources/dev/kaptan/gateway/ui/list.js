import { useMemo, useState } from "preact/hooks";

import { BulkActions } from "./bulk.js";
import { columnsOf, LAST_SEEN } from "./columns.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { useList } from "./informer.js";
import { idOf, isEvent, objectHref, pathOf } from "./kinds.js";
import { useMetrics } from "./metrics.js";
import { fold, matcherOf } from "./search.js";
import { useHistoryState } from "./store.js";
import { Table } from "./table.js";

/** Adds the text that the filter searches to new entries, so that typing does not have to: cells, namespace and labels. */
const index = entries => {
  for (const entry of entries.filter(({ searchText }) => searchText === undefined)) {
    const { namespace, labels = {} } = entry.object.metadata;
    entry.searchText = fold([...entry.cells, namespace, ...Object.entries(labels).map(pair => pair.join("="))].join("\n"));
  }
};

const predicateOf = filter => {
  const matches = matcherOf(filter);
  return ({ searchText }) => matches(searchText);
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
  const [filter, setFilter] = useHistoryState("filter", "");
  const [wide, setWide] = useHistoryState("wide", false);
  const [selected, setSelected] = useState(new Set());
  const events = isEvent(kind);
  const list = useList(pathOf(kind, namespace), events ? { includeObject: "Object" } : {}, { table: true, watch: kind.verbs.includes("watch") });
  const usage = useMetrics(METRICS_RESOURCES[kind.id], namespace);
  useMemo(() => index(list.entries), [list.entries]);
  const predicate = useMemo(() => predicateOf(filter), [filter]);
  const entries = useMemo(() => list.entries.filter(predicate), [list.entries, predicate]);
  const columns = columnsOf(kind, list.columns, { namespaces: kind.namespaced && !namespace, wide, usage });
  // Actions never apply to rows that the filter hides.
  const selectedEntries = selected.size ? entries.filter(({ object }) => selected.has(idOf(object))) : [];
  const changeable = kind.verbs.includes("patch") || kind.verbs.includes("delete");
  const number = filter ? t("{0} of {1}", entries.length, list.total) : list.total;
  return html`<div class="page list">
    <header class="bar">
      <h1>${titleOf(kind)} <small>${list.state !== "loading" && list.state !== "rejected" && number}${list.state === "partial" && ` · ${t("Loading…")}`}</small></h1>
      <input id="filter" type="search" placeholder=${t("Filter by name, state or label (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      <label><input type="checkbox" checked=${wide} onChange=${event => setWide(event.target.checked)} /> ${t("All columns")}</label>
    </header>
    ${list.state === "rejected" &&
    html`<div class="notice bad" role="alert">
      <p>${list.error.message}</p>
      ${kind.namespaced && !namespace && list.error.code === 403 && html`<p>${t("If you have this permission in a single namespace, select it at the top. Otherwise, ask an administrator.")}</p>`}
    </div>`}
    ${(list.state === "loading" || (list.state === "partial" && !entries.length)) && html`<p class="muted" aria-busy="true">${t("Loading…")}</p>`}
    ${list.state === "ready" && !entries.length && html`<p class="muted">${filter ? t("Nothing matches.") : t("No resources found.")}</p>`}
    ${list.entries.length > 0 &&
    html`<${Table} columns=${columns} entries=${list.entries} predicate=${predicate} scrolls=${true} sortedBy=${events ? LAST_SEEN : null} selected=${changeable && selected} setSelected=${setSelected} hrefOf=${({ object: { metadata } }) => objectHref(kind, metadata.namespace, metadata.name)} />`}
    ${selectedEntries.length > 0 && html`<${BulkActions} kind=${kind} entries=${selectedEntries} onClear=${() => setSelected(new Set())} />`}
  </div>`;
};
