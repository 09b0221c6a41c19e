// The resource map of a namespace: ownership, routes to Pods, and problems.
import { severityOf } from "./columns.js";
import { GraphView } from "./graph-view.js";
import { GRAPH_KINDS, graphOf, subgraphAround } from "./graph.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { FULL_OBJECTS, useList } from "./informer.js";
import { kinds, pathOf } from "./kinds.js";
import { componentsOf } from "./layout.js";
import { Forbidden } from "./overview.js";
import { fold, matcherOf } from "./search.js";
import { useHistoryState } from "./store.js";
import { useRefresh } from "./time.js";

/** Larger maps are unreadable. The filter finds the omitted components. */
const MAX_COMPONENTS = 200;

const objectsOf = ({ entries }) => entries.map(({ object }) => object);

/** Returns a namespace's `graph` once all lists have loaded. Kinds that the user cannot list are omitted. */
const useGraph = namespace => {
  useRefresh(5000);
  const served = kinds.use();
  const useObjects = (id, query = {}) => useList(served.has(id) && pathOf(served.get(id), namespace), query, FULL_OBJECTS);
  const warnings = useObjects("core/events", { fieldSelector: "type=Warning" });
  const lists = GRAPH_KINDS.map(id => [id, useObjects(id)]);
  const isSettled = ([id, { state }]) => !served.has(id) || state === "ready" || state === "rejected";
  if (!served.size || !lists.every(isSettled)) {
    return {};
  }
  const visible = lists.filter(([, { state }]) => state === "ready").map(([id, list]) => [id, objectsOf(list)]);
  const found = Object.fromEntries(visible);
  return { graph: graphOf(found, objectsOf(warnings)), forbidden: !found["core/pods"] };
};

const Loading = () => html`<p class="muted" aria-busy="true">${t("Loading…")}</p>`;

const wordsOf = ({ name, state, objects, children }) => [
  name,
  state,
  ...objects.flatMap(({ metadata }) => [metadata.name, ...Object.entries(metadata.labels ?? {}).map(pair => pair.join("="))]),
  ...children.flatMap(wordsOf),
];

const matching = (components, filter) => {
  const matches = matcherOf(filter);
  return filter ? components.filter(cards => matches(fold(cards.flatMap(wordsOf).join("\n")))) : components;
};

const hasProblem = ({ message, children }) => message !== "" || children.some(hasProblem);

const NamespaceMap = ({ namespace }) => {
  const { graph, forbidden } = useGraph(namespace);
  const [filter, setFilter] = useHistoryState("filter", "");
  const [problemsOnly, setProblemsOnly] = useHistoryState("problemsOnly", false);
  const [plain, setPlain] = useHistoryState("plain", false);
  const all = graph ? componentsOf(graph) : [];
  const found = matching(problemsOnly ? all.filter(cards => cards.some(hasProblem)) : all, filter);
  const shown = found.slice(0, MAX_COMPONENTS);
  const checkbox = (title, checked, setChecked) => html`<label><input type="checkbox" checked=${checked} onChange=${event => setChecked(event.target.checked)} /> ${title}</label>`;
  return html`<div class="page">
    <header class="bar">
      <h1>${t("Map")} <small>${namespace}</small></h1>
      <input id="filter" type="search" placeholder=${t("Filter by name, state or label (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      ${checkbox(t("Problems only"), problemsOnly, setProblemsOnly)} ${checkbox(t("As a list"), plain, setPlain)}
    </header>
    ${forbidden && html`<${Forbidden} namespace=${namespace} />`} ${!graph && html`<${Loading} />`}
    ${graph && !shown.length && html`<p class="muted">${all.length ? t("Nothing matches.") : t("No resources found.")}</p>`}
    ${shown.length > 0 && html`<${GraphView} components=${shown} namespace=${namespace} plain=${plain} />`}
    ${found.length > shown.length && html`<p class="muted">${t("{0} more are not shown. Use the filter to find them.", found.length - shown.length)}</p>`}
  </div>`;
};

/** A map covers one namespace. */
const NamespacePicker = ({ onSelect }) => {
  const list = useList("/api/v1/pods");
  const status = list.columns.findIndex(({ name }) => name === "Status");
  const groups = [...Map.groupBy(list.entries, ({ object }) => object.metadata.namespace)].sort(([a], [b]) => a.localeCompare(b));
  const failingIn = pods => pods.filter(({ cells }) => severityOf(String(cells[status])) === "bad").length;
  return html`<div class="page">
    <h1>${t("Map")}</h1>
    ${list.state === "loading" && html`<${Loading} />`} ${list.state === "rejected" && html`<${Forbidden} />`}
    <p class="muted">${t("Select a namespace.")}</p>
    <div class="tiles namespaces">
      ${groups.map(
        ([name, pods]) => html`<button key=${name} class="tile" onClick=${() => onSelect(name)}>
          <strong>${name}</strong>
          <span class="muted">${t("Pods")}: ${pods.length}</span>
          ${failingIn(pods) > 0 && html`<span class="state bad">${t("Failing")}: ${failingIn(pods)}</span>`}
        </button>`,
      )}
    </div>
  </div>`;
};

export const MapPage = ({ namespace, onSelect }) =>
  namespace ? html`<${NamespaceMap} key=${namespace} namespace=${namespace} />` : html`<${NamespacePicker} onSelect=${onSelect} />`;

/** The part of the map that is connected to an object. */
export const ObjectMap = ({ namespace, uid }) => {
  const { graph } = useGraph(namespace);
  if (!graph) {
    return html`<${Loading} />`;
  }
  const components = componentsOf(subgraphAround(graph, uid));
  return components.length ? html`<${GraphView} components=${components} namespace=${namespace} uid=${uid} />` : html`<p class="muted">${t("No resources found.")}</p>`;
};
