// The overview: cluster totals, current problems and recent warnings.
import { timeOf } from "./diagnosis.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { disconnected, FULL_OBJECTS, useList } from "./informer.js";
import { findKind, kinds, listHref, objectHref, pathOf } from "./kinds.js";
import { titleOf } from "./list.js";
import { LogTail } from "./logs.js";
import { useMetrics } from "./metrics.js";
import { useProblems } from "./problems.js";
import { formatBytes, formatCores, parseQuantity } from "./quantity.js";
import { age, useRefresh } from "./time.js";

const RECENT_MS = 60 * 60_000;
const MAX_WARNINGS = 30;
const MAX_NAMES = 3;

const Tile = ({ title, value, note, ratio, href }) => html`<a class="tile" href=${href}>
  <span class="muted">${title}</span>
  <strong>${value}</strong>
  ${ratio !== undefined && html`<meter min="0" max="1" low="0.75" high="0.9" optimum="0" value=${ratio}></meter>`}
  <span class="muted">${note}</span>
</a>`;

const count = (list, column, pattern) => {
  const index = list.columns.findIndex(({ name }) => name === column);
  return list.entries.filter(({ cells }) => pattern.test(cells[index])).length;
};

/** Nodes on the same host each report its full capacity. The boot ID identifies a host even if its disk was cloned. */
const oneNodePerHost = nodes => [...new Map(nodes.map(({ object }) => [object.status?.nodeInfo?.bootID || object.metadata.name, object])).values()];

const Tiles = ({ lists, namespace }) => {
  const served = kinds.use();
  const nodes = useList(served.has("core/nodes") && "/api/v1/nodes", {}, FULL_OBJECTS);
  const usage = useMetrics("nodes");
  const pods = lists["core/pods"];
  const hosts = oneNodePerHost(nodes.entries);
  const capacity = resource => hosts.reduce((sum, { status }) => sum + parseQuantity(status?.capacity?.[resource]), 0);
  // The counter and the clock are not read at the same instant, so a busy host can seem to exceed its capacity.
  const used = resource => Math.min(capacity(resource), [...usage.values()].reduce((sum, each) => sum + each[resource], 0));
  const usageTile = (title, resource, format) =>
    usage?.size > 0 &&
    capacity(resource) > 0 &&
    html`<${Tile}
      title=${title}
      value=${`${Math.round((100 * used(resource)) / capacity(resource))} %`}
      ratio=${used(resource) / capacity(resource)}
      note=${[t("{0} of {1}", format(used(resource)), format(capacity(resource))), hosts.length < nodes.entries.length && t("Nodes that share a host count only their Pods")].filter(Boolean).join(" · ")}
      href=${listHref(served.get("core/nodes"))}
    />`;
  const ready = nodes.entries.filter(({ object }) => object.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True"));
  return html`<section class="tiles">
    ${nodes.state === "ready" && html`<${Tile} title=${t("Nodes")} value=${nodes.entries.length} note=${t("{0} ready", ready.length)} href=${listHref(served.get("core/nodes"))} />`}
    ${pods.columns.length > 0 &&
    html`<${Tile}
      title=${namespace ? t("Pods in {0}", namespace) : t("Pods")}
      value=${pods.total}
      note=${pods.state === "partial" ? t("Loading…") : t("{0} running", count(pods, "Status", /^Running$/))}
      href=${listHref(served.get("core/pods"))}
    />`}
    ${usageTile(t("CPU"), "cpu", formatCores)} ${usageTile(t("Memory"), "memory", formatBytes)}
  </section>`;
};

const PodNames = ({ line, group }) => {
  if (line.objects[0].kind === group.kind || line.objects[0].kind.id !== "core/pods") {
    return null;
  }
  const shown = line.objects.slice(0, MAX_NAMES);
  const rest = line.objects.length - shown.length;
  return html`<span>
    ${shown.map(({ kind, name }) => html`<a href=${objectHref(kind, group.namespace, name)}>${name}</a> `)}
    ${rest > 0 && t("and {0} more", rest)}
  </span>`;
};

const Problem = ({ line, group }) => {
  const { kind, name } = line.objects[0];
  return html`<li>
    <p><span class=${`state ${line.severity}`}>${line.reason}</span> ${line.text}</p>
    ${line.crash && html`<${LogTail} path=${pathOf(kind, group.namespace, name)} ...${line.crash} />`}
    <p class="details">
      <span class="muted">${age(line.since)}</span>
      <${PodNames} line=${line} group=${group} />
      ${line.more && html`<a href=${objectHref(kind, group.namespace, name, ...line.more)}>${t("Logs")}</a>`}
    </p>
  </li>`;
};

const ProblemGroup = ({ group }) => html`<article class="problem">
  <h3>
    ${group.kind ? html`<a href=${objectHref(group.kind, group.namespace, group.name)}>${group.name}</a>` : group.name}
    <small>${[group.kind?.name, group.namespace].filter(Boolean).join(" · ")}</small>
  </h3>
  <ul>${group.lines.map(line => html`<${Problem} key=${line.reason} line=${line} group=${group} />`)}</ul>
</article>`;

/** A forbidden list must not look like a healthy cluster. */
export const Forbidden = ({ namespace }) => html`<p class="notice wait" role="alert">
  ${namespace ? t("You do not have permission to list Pods in {0}.", namespace) : t("You do not have permission to list Pods in all namespaces. Enter a namespace at the top.")}
</p>`;

/** Says what was examined, and what was not. */
const Scope = ({ lists, namespace, more }) => {
  const served = kinds.use();
  const titles = (state, predicate = () => true) =>
    Object.keys(lists).filter(id => lists[id].state === state && served.has(id)).map(id => served.get(id)).filter(predicate).map(titleOf).join(", ");
  const [namespaced, others, forbidden] = [titles("ready", kind => kind.namespaced), titles("ready", kind => !kind.namespaced), titles("rejected")];
  const sentences = [
    namespaced && (namespace ? t("Checked in the namespace {0}: {1}.", namespace, namespaced) : t("Checked in all namespaces: {0}.", namespaced)),
    others && t("Checked in the cluster: {0}.", others),
    forbidden && t("Not checked, because you may not list them: {0}.", forbidden),
    more > 0 && t("{0} more objects may have problems, but were not examined.", more),
  ];
  return html`<p class="muted scope">${sentences.filter(Boolean).join(" ")}</p>`;
};

const Healthy = ({ children }) => html`<div class="healthy">
  <svg viewBox="0 0 48 48" width="48" height="48" aria-hidden="true"><circle cx="24" cy="24" r="21" /><path d="M15 25l6 6 12-13" /></svg>
  <div>
    <h2>${t("No problems")}</h2>
    ${children}
  </div>
</div>`;

const Problems = ({ groups, complete, more, lists, namespace }) => {
  const offline = disconnected.use();
  if (lists["core/pods"].state === "rejected") {
    return html`<${Forbidden} namespace=${namespace} />`;
  }
  const scope = html`<${Scope} lists=${lists} namespace=${namespace} more=${more} />`;
  if (!groups.length && (!complete || offline)) {
    return html`<p class="muted" aria-busy="true">${t("Checking the cluster…")}</p>`;
  }
  if (!groups.length) {
    return more ? scope : html`<${Healthy}>${scope}<//>`;
  }
  const title = groups.length === 1 ? t("1 problem") : t("{0} problems", groups.length);
  return html`<section class="problems">
    <h2>${title}</h2>
    ${groups.map(group => html`<${ProblemGroup} key=${group.key} group=${group} />`)}
    ${scope}
  </section>`;
};

const warningsOf = entries => {
  const found = new Map();
  for (const { object } of entries) {
    const { kind, namespace, name } = object.involvedObject ?? {};
    const key = [kind, namespace, name, object.reason].join("/");
    const known = found.get(key);
    if (Date.now() - Date.parse(timeOf(object)) < RECENT_MS && (!known || timeOf(object) > timeOf(known))) {
      found.set(key, object);
    }
  }
  return [...found.values()].sort((a, b) => timeOf(b).localeCompare(timeOf(a)));
};

const Warnings = ({ namespace }) => {
  const kind = kinds.use().get("core/events");
  const list = useList(kind && pathOf(kind, namespace), { fieldSelector: "type=Warning" }, FULL_OBJECTS);
  const warnings = warningsOf(list.entries);
  if (!warnings.length) {
    return null;
  }
  return html`<section class="warnings">
    <h2>${t("Warnings in the last hour")}</h2>
    <ol>
      ${warnings.slice(0, MAX_WARNINGS).map(event => {
        const involved = event.involvedObject ?? {};
        const target = findKind(involved.apiVersion, involved.kind);
        return html`<li key=${event.metadata.uid}>
          <time datetime=${timeOf(event)}>${age(timeOf(event))}</time>
          <span>
            <b>${event.reason}</b>${" "}
            ${target ? html`<a href=${objectHref(target, involved.namespace, involved.name)}>${involved.kind} ${involved.name}</a>` : [involved.kind, involved.name].filter(Boolean).join(" ")}
            <span class="message">${event.message}</span>
          </span>
        </li>`;
      })}
    </ol>
    ${warnings.length > MAX_WARNINGS && html`<a href=${listHref(kind)}>${t("All events")}</a>`}
  </section>`;
};

export const Overview = ({ namespace }) => {
  useRefresh(5000);
  const problems = useProblems(namespace);
  return html`<div class="page overview">
    <${Tiles} lists=${problems.lists} namespace=${namespace} />
    <${Problems} ...${problems} namespace=${namespace} />
    <${Warnings} namespace=${namespace} />
  </div>`;
};
