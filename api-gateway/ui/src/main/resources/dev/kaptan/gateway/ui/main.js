// The frame around every page: who uses it, where they are, and how they get elsewhere.
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";

import { cell, kept } from "./cell.js";
import { Dialog } from "./dialog.js";
import { isTyping } from "./grid.js";
import { discover, isCustom, kinds, listHref } from "./kinds.js";
import { List, titleOf } from "./list.js";
import { disconnected, forgetLists, useLive } from "./live.js";
import { MapPage } from "./map.js";
import { html } from "./markup.js";
import { ObjectPage } from "./object.js";
import { Overview } from "./overview.js";
import { forgetRights } from "./rights.js";
import { session } from "./session.js";
import { begin, isInvited, SignIn, signOut } from "./sign-in.js";
import { language, t } from "./words.js";

const DISCOVERY = 30_000;

const route = cell(location.hash);
addEventListener("hashchange", async () => {
  // A link that is pasted into the open page does not load it again.
  if (isInvited()) {
    await begin();
  }
  route.set(location.hash);
});

const partsOf = hash => {
  try {
    return hash.replace(/^#?\/?/, "").split("/").map(decodeURIComponent);
  } catch {
    return [""];
  }
};

/** Empty for all of them. */
const namespace = kept("kaptan.namespace", "");
const theme = kept("kaptan.theme", "auto");
const THEMES = { auto: "light", light: "dark", dark: "auto" };

const showTheme = () => {
  document.documentElement.dataset.theme = theme.get();
};
const showLanguage = () => {
  document.documentElement.lang = language.get();
};
theme.follow(showTheme);
language.follow(showLanguage);
showTheme();
showLanguage();

const SECTIONS = [
  ["Workloads", ["core/pods", "apps/deployments", "apps/statefulsets", "apps/daemonsets", "batch/jobs", "batch/cronjobs", "autoscaling/horizontalpodautoscalers"]],
  ["Network", ["core/services", "networking.k8s.io/ingresses", "networking.k8s.io/networkpolicies"]],
  ["Configuration", ["core/configmaps", "core/secrets"]],
  ["Storage", ["core/persistentvolumeclaims", "core/persistentvolumes", "storage.k8s.io/storageclasses"]],
  ["Cluster", ["core/nodes", "core/namespaces", "core/events", "apiextensions.k8s.io/customresourcedefinitions"]],
];
const PLACED = new Set(SECTIONS.flatMap(([, ids]) => ids));

const sectionsOf = served => {
  const others = [...served.values()].filter(({ id, group }) => !PLACED.has(id) && group !== "metrics.k8s.io");
  return [
    ...SECTIONS.map(([title, ids]) => [title, ids.map(id => served.get(id)).filter(Boolean)]),
    ["Custom resources", others.filter(isCustom)],
    ["Everything else", others.filter(kind => !isCustom(kind))],
  ].filter(([, found]) => found.length);
};

const sectionTitles = {
  Workloads: () => t("Workloads"),
  Network: () => t("Network"),
  Configuration: () => t("Configuration"),
  Storage: () => t("Storage"),
  Cluster: () => t("Cluster"),
  "Custom resources": () => t("Custom resources"),
  "Everything else": () => t("Everything else"),
};

const Navigation = ({ current }) => {
  const here = id => (id === current ? "page" : undefined);
  return html`<nav class="kinds" aria-label=${t("Kinds")}>
    <a class="overview" href="#/" aria-current=${here("")}>${t("Overview")}</a>
    <a href="#/map" aria-current=${here("map")}>${t("Map")}</a>
    ${sectionsOf(kinds.use()).map(
      ([title, found]) => html`<details key=${title} open=${title !== "Everything else" || found.some(({ id }) => id === current)}>
        <summary>${sectionTitles[title]()}</summary>
        ${found.map(kind => html`<a key=${kind.id} href=${listHref(kind)} aria-current=${here(kind.id)} title=${kind.apiVersion}>${titleOf(kind)}</a>`)}
      </details>`,
    )}
  </nav>`;
};

const Namespaces = () => {
  const chosen = namespace.use();
  const live = useLive("/api/v1/namespaces");
  const names = live.entries.map(({ object }) => object.metadata.name).sort();
  const change = event => namespace.set(event.target.value.trim());
  if (live.state === "refused") {
    return html`<input id="namespace" aria-label=${t("Namespace")} placeholder=${t("Namespace")} value=${chosen} onChange=${change} />`;
  }
  return html`<select id="namespace" aria-label=${t("Namespace")} value=${chosen} onChange=${change}>
    <option value="">${t("All namespaces")}</option>
    ${[...new Set([...names, chosen])].filter(Boolean).map(name => html`<option key=${name} value=${name}>${name}</option>`)}
  </select>`;
};

/** Finds a kind by a part of its name or by its short name. */
const GoTo = ({ close }) => {
  const [typed, type] = useState("");
  const word = typed.trim().toLowerCase();
  const rank = ({ plural, shortNames }) => (shortNames.includes(word) ? 0 : plural.startsWith(word) ? 1 : 2);
  const found = [...kinds.get().values()]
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
      <input autofocus aria-label=${t("Kind")} placeholder="deploy, svc, nodes…" value=${typed} onInput=${event => type(event.target.value)} />
      <ul class="found">${found.map(kind => html`<li><a href=${listHref(kind)} onClick=${close}>${titleOf(kind)} <small>${kind.apiVersion}</small></a></li>`)}</ul>
    </form>
  <//>`;
};

const Help = ({ close }) => {
  const keys = [
    ["?", t("This help")],
    [":", t("Go to a kind")],
    ["/", t("Filter")],
    ["j k ↓ ↑", t("Choose a row")],
    ["Enter", t("Open it")],
    [t("Space"), t("Choose it for a change of several")],
    ["Backspace", t("Back")],
    ["h", t("Overview")],
    ["m", t("Map")],
  ];
  return html`<${Dialog} title=${t("Keys")} close=${close}>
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
    const press = event => {
      if (event.key === "Escape" && event.target.id === "filter") {
        event.target.blur();
      } else if (!isTyping(event) && KEYS[event.key]) {
        event.preventDefault();
        KEYS[event.key](open);
      }
    };
    addEventListener("keydown", press);
    return () => removeEventListener("keydown", press);
  }, []);

const Top = ({ user, open }) => {
  const offline = disconnected.use();
  const themes = { auto: "◐", light: "☀", dark: "☾" };
  return html`<header class="top">
    <a class="home" href="#/"><img src="icon.svg" alt="" width="24" height="24" /> Kaptan</a>
    <${Namespaces} />
    <button onClick=${() => open("go")}>${t("Go to")} <kbd>:</kbd></button>
    <span class="space" role="status">${offline && html`<span class="state bad">${t("No connection. Trying again…")}</span>`}</span>
    <a href="/swagger-ui/">Swagger UI</a>
    <button title=${t("Keys")} onClick=${() => open("help")}>?</button>
    <button title=${t("Light or dark")} onClick=${() => theme.set(THEMES[theme.get()])}>${themes[theme.use()]}</button>
    <button title="English, Türkçe" onClick=${() => language.set(language.get() === "tr" ? "en" : "tr")}>${language.get() === "tr" ? "EN" : "TR"}</button>
    <span class="user" title=${user.groups?.join("\n")}>${user.username}</span>
    <button onClick=${signOut}>${t("Sign out")}</button>
  </header>`;
};

const Page = ({ parts }) => {
  const chosen = namespace.use();
  const served = kinds.use();
  const [page, group, plural, within, name, tab, ...more] = parts;
  if (page === "map") {
    return html`<${MapPage} namespace=${chosen} choose=${namespace.set} />`;
  }
  if (page !== "list" && page !== "object") {
    return html`<${Overview} namespace=${chosen} />`;
  }
  const kind = served.get(`${group}/${plural}`);
  if (!kind) {
    return html`<div class="page"><p class="quiet">${served.size ? t("This cluster does not serve {0}.", plural) : t("Loading…")}</p></div>`;
  }
  return page === "list"
    ? html`<${List} key=${kind.id} kind=${kind} namespace=${kind.namespaced ? chosen : ""} />`
    : html`<${ObjectPage} key=${parts.slice(0, 5).join("/")} kind=${kind} namespace=${within === "-" ? "" : within} name=${name} tab=${tab} more=${more} />`;
};

const Cluster = ({ user }) => {
  const [dialog, open] = useState(null);
  const parts = partsOf(route.use());
  useKeys(open);
  useEffect(() => {
    // New kinds appear while the page is open; a failure shows in the lists.
    const look = () => discover().catch(() => {});
    if (!kinds.get().size) {
      look();
    }
    const timer = setInterval(look, DISCOVERY);
    return () => clearInterval(timer);
  }, []);
  const close = () => open(null);
  return html`<${Top} user=${user} open=${open} />
    <${Navigation} current=${parts[0] === "map" ? "map" : parts.slice(1, 3).join("/")} />
    <main><${Page} parts=${parts} /></main>
    ${dialog === "go" && html`<${GoTo} close=${close} />`} ${dialog === "help" && html`<${Help} close=${close} />`}`;
};

const App = () => {
  language.use();
  const { state, waits, user, reason } = session.use();
  if (state === "starting") {
    return waits ? html`<main class="sign-in"><p class="notice wait" role="status">${t("No connection. Trying again…")}</p></main>` : null;
  }
  return state === "in" ? html`<${Cluster} user=${user} />` : html`<${SignIn} reason=${reason} />`;
};

session.follow(() => {
  if (session.get().state === "out") {
    forgetLists();
    forgetRights();
    kinds.set(new Map());
  }
});

render(html`<${App} />`, document.getElementById("app"));
begin();
