// The map of a namespace: what belongs to what, what reaches which Pods, and what of it is broken.
import { useState } from "preact/hooks";

import { toneOf } from "./columns.js";
import { Drawing } from "./drawing.js";
import { around, graphOf, MAPPED } from "./graph.js";
import { kinds, pathOf } from "./kinds.js";
import { islandsOf } from "./layout.js";
import { useLive, WHOLE } from "./live.js";
import { html } from "./markup.js";
import { Refused } from "./overview.js";
import { useClock } from "./time.js";
import { t } from "./words.js";

/** More than these nobody looks through; the filter finds the others. */
const MOST = 200;

const objectsOf = ({ entries }) => entries.map(({ object }) => object);

/** The `graph` of a namespace, once all of it was read. Lists that the user may not see are left out. */
const useGraph = namespace => {
  useClock(5000);
  const served = kinds.use();
  const useObjects = (id, query = {}) => useLive(served.has(id) && pathOf(served.get(id), namespace), query, WHOLE);
  const warnings = useObjects("core/events", { fieldSelector: "type=Warning" });
  const lists = MAPPED.map(id => [id, useObjects(id)]);
  const isSettled = ([id, { state }]) => !served.has(id) || state === "ready" || state === "refused";
  if (!served.size || !lists.every(isSettled)) {
    return {};
  }
  const seen = lists.filter(([, { state }]) => state === "ready").map(([id, live]) => [id, objectsOf(live)]);
  const found = Object.fromEntries(seen);
  return { graph: graphOf(found, objectsOf(warnings)), refused: !found["core/pods"] };
};

const Loading = () => html`<p class="quiet" aria-busy="true">${t("Loading…")}</p>`;

const wordsOf = ({ name, state, objects, children }) => [
  name,
  state,
  ...objects.flatMap(({ metadata }) => [metadata.name, ...Object.entries(metadata.labels ?? {}).map(pair => pair.join("="))]),
  ...children.flatMap(wordsOf),
];

const matching = (islands, filter) => {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const textOf = cards => cards.flatMap(wordsOf).join("\n").toLowerCase();
  return words.length ? islands.filter(cards => words.every(word => textOf(cards).includes(word))) : islands;
};

const isBroken = ({ why, children }) => why !== "" || children.some(isBroken);

const OfNamespace = ({ namespace }) => {
  const { graph, refused } = useGraph(namespace);
  const [filter, setFilter] = useState("");
  const [broken, setBroken] = useState(false);
  const [plain, setPlain] = useState(false);
  const all = graph ? islandsOf(graph) : [];
  const found = matching(broken ? all.filter(cards => cards.some(isBroken)) : all, filter);
  const shown = found.slice(0, MOST);
  const box = (title, checked, check) => html`<label><input type="checkbox" checked=${checked} onChange=${event => check(event.target.checked)} /> ${title}</label>`;
  return html`<div class="page">
    <header class="bar">
      <h1>${t("Map")} <small>${namespace}</small></h1>
      <input id="filter" type="search" placeholder=${t("Filter by name, state or label (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      ${box(t("Only what is broken"), broken, setBroken)} ${box(t("As a list"), plain, setPlain)}
    </header>
    ${refused && html`<${Refused} namespace=${namespace} />`} ${!graph && html`<${Loading} />`}
    ${graph && !shown.length && html`<p class="quiet">${all.length ? t("Nothing matches.") : t("There are none.")}</p>`}
    ${shown.length > 0 && html`<${Drawing} islands=${shown} namespace=${namespace} plain=${plain} />`}
    ${found.length > shown.length && html`<p class="quiet">${t("{0} more are left out: the filter finds them.", found.length - shown.length)}</p>`}
  </div>`;
};

/** Maps are of one namespace. */
const Choice = ({ choose }) => {
  const live = useLive("/api/v1/pods");
  const status = live.columns.findIndex(({ name }) => name === "Status");
  const groups = [...Map.groupBy(live.entries, ({ object }) => object.metadata.namespace)].sort(([a], [b]) => a.localeCompare(b));
  const badIn = pods => pods.filter(({ cells }) => toneOf(String(cells[status])) === "bad").length;
  return html`<div class="page">
    <h1>${t("Map")}</h1>
    ${live.state === "loading" && html`<${Loading} />`} ${live.state === "refused" && html`<${Refused} />`}
    <p class="quiet">${t("Choose a namespace.")}</p>
    <div class="tiles namespaces">
      ${groups.map(
        ([name, pods]) => html`<button key=${name} class="tile" onClick=${() => choose(name)}>
          <strong>${name}</strong>
          <span class="quiet">${t("Pods")}: ${pods.length}</span>
          ${badIn(pods) > 0 && html`<span class="state bad">${t("Broken")}: ${badIn(pods)}</span>`}
        </button>`,
      )}
    </div>
  </div>`;
};

export const MapPage = ({ namespace, choose }) =>
  namespace ? html`<${OfNamespace} key=${namespace} namespace=${namespace} />` : html`<${Choice} choose=${choose} />`;

/** The part of the map around an object. */
export const MapAround = ({ namespace, uid }) => {
  const { graph } = useGraph(namespace);
  if (!graph) {
    return html`<${Loading} />`;
  }
  const islands = islandsOf(around(graph, uid));
  return islands.length ? html`<${Drawing} islands=${islands} namespace=${namespace} uid=${uid} />` : html`<p class="quiet">${t("There are none.")}</p>`;
};
