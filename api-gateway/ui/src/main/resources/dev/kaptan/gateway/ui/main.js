// The application shell: session, routing, navigation and keyboard shortcuts.
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";

import { Dialog } from "./dialog.js";
import { html } from "./html.js";
import { language, t } from "./i18n.js";
import { disconnected, stopLists, useList } from "./informer.js";
import { discover, isCustom, kinds, listHref } from "./kinds.js";
import { List, titleOf } from "./list.js";
import { MapPage } from "./map.js";
import { ObjectPage } from "./object.js";
import { Overview } from "./overview.js";
import { clearPermissions, useForbiddenKinds } from "./permissions.js";
import { fold } from "./search.js";
import { session } from "./session.js";
import { hasLoginCode, LinkNotice, SignIn, signOut, startSession } from "./sign-in.js";
import { createStore, persistentStore } from "./store.js";
import { isTyping } from "./table.js";

const DISCOVERY_INTERVAL_MS = 30_000;
const MISSING_KIND_INTERVAL_MS = 2000;

const route = createStore("#/");
// Pasting a sign-in link into an open tab does not reload the page.
addEventListener("hashchange", () => (hasLoginCode() ? startSession(route.get() || "#/") : route.set(location.hash)));
session.subscribe(() => hasLoginCode() || route.set(location.hash));

const partsOf = hash => {
  try {
    return hash.replace(/^#?\/?/, "").split("/").map(decodeURIComponent);
  } catch {
    return [""];
  }
};

/** Empty for all namespaces. */
const namespace = persistentStore("kaptan.namespace", "");
const theme = persistentStore("kaptan.theme", "auto");
const NEXT_THEME = { auto: "light", light: "dark", dark: "auto" };

const applyTheme = () => {
  document.documentElement.dataset.theme = theme.get();
};
const applyLanguage = () => {
  document.documentElement.lang = language.get();
};
theme.subscribe(applyTheme);
language.subscribe(applyLanguage);
applyTheme();
applyLanguage();

/** Picks up new CRDs. Errors are ignored here, because the lists show them. */
const refreshKinds = () => discover().catch(() => {});

const SECTIONS = [
  ["Workloads", ["core/pods", "apps/deployments", "apps/statefulsets", "apps/daemonsets", "batch/jobs", "batch/cronjobs", "autoscaling/horizontalpodautoscalers"]],
  ["Network", ["core/services", "networking.k8s.io/ingresses", "networking.k8s.io/networkpolicies"]],
  ["Configuration", ["core/configmaps", "core/secrets"]],
  ["Storage", ["core/persistentvolumeclaims", "core/persistentvolumes", "storage.k8s.io/storageclasses"]],
  ["Cluster", ["core/nodes", "core/namespaces", "core/events", "apiextensions.k8s.io/customresourcedefinitions"]],
];
const SECTION_KINDS = new Set(SECTIONS.flatMap(([, ids]) => ids));

const sectionsOf = served => {
  const others = [...served.values()].filter(({ id, group }) => !SECTION_KINDS.has(id) && group !== "metrics.k8s.io");
  return [
    ...SECTIONS.map(([title, ids]) => [title, ids.map(id => served.get(id)).filter(Boolean)]),
    ["Custom resources", others.filter(isCustom)],
    ["Other resources", others.filter(kind => !isCustom(kind))],
  ].filter(([, found]) => found.length);
};

const sectionTitles = {
  Workloads: () => t("Workloads"),
  Network: () => t("Network"),
  Configuration: () => t("Configuration"),
  Storage: () => t("Storage"),
  Cluster: () => t("Cluster"),
  "Custom resources": () => t("Custom resources"),
  "Other resources": () => t("Other resources"),
};

const Navigation = ({ current }) => {
  const served = kinds.use();
  const forbidden = useForbiddenKinds(served, namespace.use());
  const ariaCurrent = id => (id === current ? "page" : undefined);
  return html`<nav class="kinds" aria-label=${t("Kinds")}>
    <a class="overview" href="#/" aria-current=${ariaCurrent("")}>${t("Overview")}</a>
    <a href="#/map" aria-current=${ariaCurrent("map")}>${t("Map")}</a>
    ${sectionsOf(new Map([...served].filter(([id]) => !forbidden.has(id)))).map(
      ([title, found]) => html`<details key=${title} open=${title !== "Other resources" || found.some(({ id }) => id === current)}>
        <summary>${sectionTitles[title]()}</summary>
        ${found.map(kind => html`<a key=${kind.id} href=${listHref(kind)} aria-current=${ariaCurrent(kind.id)} title=${kind.apiVersion}>${titleOf(kind)}</a>`)}
      </details>`,
    )}
  </nav>`;
};

const Namespaces = () => {
  const selectedNamespace = namespace.use();
  const list = useList("/api/v1/namespaces");
  const names = list.entries.map(({ object }) => object.metadata.name).sort();
  const change = event => namespace.set(event.target.value.trim());
  if (list.state === "rejected") {
    return html`<input id="namespace" aria-label=${t("Namespace")} placeholder=${t("Namespace")} value=${selectedNamespace} onChange=${change} />`;
  }
  return html`<select id="namespace" aria-label=${t("Namespace")} value=${selectedNamespace} onChange=${change}>
    <option value="">${t("All namespaces")}</option>
    ${[...new Set([...names, selectedNamespace])].filter(Boolean).map(name => html`<option key=${name} value=${name}>${name}</option>`)}
  </select>`;
};

/** Finds a kind by part of its name or by its short name. */
const GoTo = ({ close }) => {
  const [input, setInput] = useState("");
  useEffect(() => void refreshKinds(), []);
  const word = fold(input.trim());
  const rank = ({ plural, shortNames }) => (shortNames.includes(word) ? 0 : plural.startsWith(word) ? 1 : 2);
  const found = [...kinds.use().values()]
    .filter(({ id, shortNames }) => id.includes(word) || shortNames.includes(word))
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, 10);
  const submit = event => {
    event.preventDefault();
    if (found.length) {
      location.hash = listHref(found[0]);
      close();
    }
  };
  return html`<${Dialog} title=${t("Go to")} close=${close}>
    <form onSubmit=${submit}>
      <input autofocus aria-label=${t("Kind")} placeholder="deploy, svc, nodes…" value=${input} onInput=${event => setInput(event.target.value)} />
      <ul class="results">${found.map(kind => html`<li><a href=${listHref(kind)} onClick=${close}>${titleOf(kind)} <small>${kind.apiVersion}</small></a></li>`)}</ul>
    </form>
  <//>`;
};

const Help = ({ close }) => {
  const keys = [
    ["?", t("This help")],
    [":", t("Go to a kind")],
    ["/", t("Filter")],
    ["j k ↓ ↑", t("Move between rows")],
    ["Enter", t("Open the row")],
    [t("Space"), t("Select the row for a bulk action")],
    ["Backspace", t("Back")],
    ["h", t("Overview")],
    ["m", t("Map")],
  ];
  return html`<${Dialog} title=${t("Keyboard shortcuts")} close=${close}>
    <dl class="keys">${keys.map(([key, text]) => html`<div><dt><kbd>${key}</kbd></dt><dd>${text}</dd></div>`)}</dl>
    <form method="dialog"><button class="main" autofocus>${t("Close")}</button></form>
  <//>`;
};

const KEYS = {
  "?": open => open("help"),
  ":": open => open("go"),
  "/": () => document.getElementById("filter")?.focus(),
  Backspace: () => history.back(),
  h: () => {
    location.hash = "#/";
  },
  m: () => {
    location.hash = "#/map";
  },
};

const useKeys = open =>
  useEffect(() => {
    const onKeyDown = event => {
      if (event.key === "Escape" && event.target.id === "filter") {
        event.target.blur();
      } else if (!isTyping(event) && KEYS[event.key]) {
        event.preventDefault();
        KEYS[event.key](open);
      }
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  }, []);

const TopBar = ({ user, open, menu, setMenu }) => {
  const offline = disconnected.use();
  const themes = { auto: "◐", light: "☀", dark: "☾" };
  return html`<header class=${`top ${menu ? "open" : ""}`}>
    <a class="home" href="#/"><img src="icon.svg" alt="" width="24" height="24" /> <span>Kaptan</span></a>
    <${Namespaces} />
    <button class="menu" aria-expanded=${menu} onClick=${() => setMenu(!menu)}>${t("Menu")}</button>
    <button onClick=${() => open("go")}>${t("Go to")} <kbd>:</kbd></button>
    <span class="space" role="status">${offline && html`<span class="state bad">${t("No connection. Retrying…")}</span>`}</span>
    <a href="/swagger-ui/">Swagger UI</a>
    <button title=${t("Keyboard shortcuts")} onClick=${() => open("help")}>?</button>
    <button title=${t("Theme")} onClick=${() => theme.set(NEXT_THEME[theme.get()])}>${themes[theme.use()]}</button>
    <button title="English, Türkçe" onClick=${() => language.set(language.get() === "tr" ? "en" : "tr")}>${language.get() === "tr" ? "EN" : "TR"}</button>
    <span class="user" title=${user.groups?.join("\n")}>${user.username}</span>
    <button onClick=${signOut}>${t("Sign out")}</button>
  </header>`;
};

/** Its CRD may be new, so the server is asked before the kind is called missing. */
const MissingKind = ({ plural }) => {
  const [isChecked, setChecked] = useState(false);
  useEffect(() => {
    const check = () => discover().then(() => setChecked(true), () => {});
    check();
    const timer = setInterval(check, MISSING_KIND_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  return html`<div class="page"><p class="muted">${isChecked ? t("This cluster does not serve {0}.", plural) : t("Loading…")}</p></div>`;
};

const MissingNamespace = ({ name }) => html`<div class="page">
  <p class="notice wait" role="alert">${t("The namespace {0} does not exist.", name)} <button onClick=${() => namespace.set("")}>${t("Show all namespaces")}</button></p>
</div>`;

const Page = ({ parts }) => {
  const selectedNamespace = namespace.use();
  const namespaces = useList("/api/v1/namespaces");
  const served = kinds.use();
  const [page, group, plural, objectNamespace, name, tab, ...more] = parts;
  const kind = served.get(`${group}/${plural}`);
  const usesNamespace = page === "list" ? kind?.namespaced : page !== "object";
  if (usesNamespace && selectedNamespace && namespaces.state === "ready" && !namespaces.entries.some(({ object }) => object.metadata.name === selectedNamespace)) {
    return html`<${MissingNamespace} name=${selectedNamespace} />`;
  }
  if (page === "map") {
    return html`<${MapPage} namespace=${selectedNamespace} onSelect=${namespace.set} />`;
  }
  if (page !== "list" && page !== "object") {
    return html`<${Overview} namespace=${selectedNamespace} />`;
  }
  if (!kind) {
    return html`<${MissingKind} key=${`${group}/${plural}`} plural=${plural} />`;
  }
  return page === "list"
    ? html`<${List} key=${kind.id} kind=${kind} namespace=${kind.namespaced ? selectedNamespace : ""} />`
    : html`<${ObjectPage} key=${parts.slice(0, 5).join("/")} kind=${kind} namespace=${objectNamespace === "-" ? "" : objectNamespace} name=${name} tab=${tab} more=${more} />`;
};

const Cluster = ({ user }) => {
  const [dialog, open] = useState(null);
  const [menu, setMenu] = useState(false);
  const hash = route.use();
  const parts = partsOf(hash);
  useEffect(() => setMenu(false), [hash]);
  useKeys(open);
  useEffect(() => {
    if (!kinds.get().size) {
      refreshKinds();
    }
    const timer = setInterval(refreshKinds, DISCOVERY_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  const close = () => open(null);
  return html`<${TopBar} user=${user} open=${open} menu=${menu} setMenu=${setMenu} />
    <${Navigation} current=${parts[0] === "map" ? "map" : parts.slice(1, 3).join("/")} />
    <main><${LinkNotice} /><${Page} parts=${parts} /></main>
    ${dialog === "go" && html`<${GoTo} close=${close} />`} ${dialog === "help" && html`<${Help} close=${close} />`}`;
};

const App = () => {
  language.use();
  const { state, retrying, user, reason, message } = session.use();
  if (state === "starting") {
    return retrying ? html`<main class="sign-in"><p class="notice wait" role="status">${t("No connection. Retrying…")}</p></main>` : null;
  }
  return state === "in" ? html`<${Cluster} user=${user} />` : html`<${SignIn} reason=${reason} message=${message} />`;
};

session.subscribe(() => {
  if (session.get().state === "out") {
    stopLists();
    clearPermissions();
    kinds.set(new Map());
  }
});

render(html`<${App} />`, document.getElementById("app"));
startSession();
