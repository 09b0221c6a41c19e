// The first screen: what is broken, and why.
import { kindNamed, kinds, listHref, objectHref, pathOf } from "./kinds.js";
import { useLive, WHOLE } from "./live.js";
import { LogTail } from "./logs.js";
import { html } from "./markup.js";
import { useMetrics } from "./metrics.js";
import { amount, bytes, cores } from "./quantity.js";
import { useTroubles } from "./suspects.js";
import { age, useClock } from "./time.js";
import { timeOf } from "./trouble.js";
import { t } from "./words.js";

const RECENT = 60 * 60_000;
const MOST_WARNINGS = 30;
const MOST_NAMES = 3;

const Tile = ({ title, value, note, part, href }) => html`<a class="tile" href=${href}>
  <span class="quiet">${title}</span>
  <strong>${value}</strong>
  ${part !== undefined && html`<meter min="0" max="1" low="0.75" high="0.9" optimum="0" value=${part}></meter>`}
  <span class="quiet">${note}</span>
</a>`;

const count = (live, column, pattern) => {
  const index = live.columns.findIndex(({ name }) => name === column);
  return live.entries.filter(({ cells }) => pattern.test(cells[index])).length;
};

/** Nodes on the same host each report its full capacity. The boot ID identifies a host even if its disk was cloned. */
const oneNodePerHost = nodes => [...new Map(nodes.map(({ object }) => [object.status?.nodeInfo?.bootID || object.metadata.name, object])).values()];

const Tiles = ({ lists, namespace }) => {
  const served = kinds.use();
  const nodes = useLive(served.has("core/nodes") && "/api/v1/nodes", {}, WHOLE);
  const usage = useMetrics("nodes");
  const pods = lists["core/pods"];
  const used = resource => [...(usage?.values() ?? [])].reduce((sum, each) => sum + each[resource], 0);
  const hosts = oneNodePerHost(nodes.entries);
  const there = resource => hosts.reduce((sum, { status }) => sum + amount(status?.capacity?.[resource]), 0);
  const part = (title, resource, write) =>
    usage?.size > 0 &&
    there(resource) > 0 &&
    html`<${Tile}
      title=${title}
      value=${`${Math.round((100 * used(resource)) / there(resource))} %`}
      part=${used(resource) / there(resource)}
      note=${t("{0} of {1}", write(used(resource)), write(there(resource)))}
      href=${listHref(served.get("core/nodes"))}
    />`;
  const ready = nodes.entries.filter(({ object }) => object.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True"));
  return html`<section class="tiles">
    ${nodes.state === "ready" && html`<${Tile} title=${t("Nodes")} value=${nodes.entries.length} note=${t("{0} ready", ready.length)} href=${listHref(served.get("core/nodes"))} />`}
    ${pods.columns.length > 0 &&
    html`<${Tile}
      title=${namespace ? t("Pods in {0}", namespace) : t("Pods")}
      value=${pods.total}
      note=${pods.state === "partly" ? t("Loading…") : t("{0} running", count(pods, "Status", /^Running$/))}
      href=${listHref(served.get("core/pods"))}
    />`}
    ${part(t("CPU"), "cpu", cores)} ${part(t("Memory"), "memory", bytes)}
  </section>`;
};

const Names = ({ line, group }) => {
  if (line.objects[0].kind === group.kind || line.objects[0].kind.id !== "core/pods") {
    return null;
  }
  const shown = line.objects.slice(0, MOST_NAMES);
  const rest = line.objects.length - shown.length;
  return html`<span>
    ${shown.map(({ kind, name }) => html`<a href=${objectHref(kind, group.namespace, name)}>${name}</a> `)}
    ${rest > 0 && t("and {0} more", rest)}
  </span>`;
};

const Line = ({ line, group }) => {
  const { kind, name } = line.objects[0];
  return html`<li>
    <p><span class=${`state ${line.tone}`}>${line.reason}</span> ${line.text}</p>
    ${line.crash && html`<${LogTail} path=${pathOf(kind, group.namespace, name)} ...${line.crash} />`}
    <p class="details">
      <span class="quiet">${age(line.since)}</span>
      <${Names} line=${line} group=${group} />
      ${line.more && html`<a href=${objectHref(kind, group.namespace, name, ...line.more)}>${t("Log")}</a>`}
    </p>
  </li>`;
};

const Group = ({ group }) => html`<article class="trouble">
  <h3>
    ${group.kind ? html`<a href=${objectHref(group.kind, group.namespace, group.name)}>${group.name}</a>` : group.name}
    <small>${[group.kind?.name, group.namespace].filter(Boolean).join(" · ")}</small>
  </h3>
  <ul>${group.lines.map(line => html`<${Line} key=${line.reason} line=${line} group=${group} />`)}</ul>
</article>`;

/** Nobody may take "refused" for "nothing is wrong". */
export const Refused = ({ namespace }) => html`<p class="notice wait" role="alert">
  ${namespace ? t("You may not see the Pods of {0}.", namespace) : t("You may not see the Pods of all namespaces. Type one that you may see into the field at the top.")}
</p>`;

const Well = ({ partly }) => html`<div class="well">
  <svg viewBox="0 0 48 48" width="48" height="48" aria-hidden="true"><circle cx="24" cy="24" r="21" /><path d="M15 25l6 6 12-13" /></svg>
  <div>
    <h2>${t("All is well")}</h2>
    <p>${partly ? t("This holds for what you may see.") : t("Nodes are ready, workloads have their Pods, and nothing waits for long.")}</p>
  </div>
</div>`;

const Troubles = ({ groups, complete, more, lists, namespace }) => {
  if (lists["core/pods"].state === "refused") {
    return html`<${Refused} namespace=${namespace} />`;
  }
  if (!groups.length) {
    const partly = Object.values(lists).some(({ state }) => state === "refused");
    return complete ? html`<${Well} partly=${partly} />` : html`<p class="quiet" aria-busy="true">${t("Looking at the cluster…")}</p>`;
  }
  const title = groups.length === 1 ? t("One thing is not as it should be") : t("{0} things are not as they should be", groups.length);
  return html`<section class="troubles">
    <h2>${title}</h2>
    ${groups.map(group => html`<${Group} key=${group.key} group=${group} />`)}
    ${more > 0 && html`<p class="quiet">${t("{0} more objects look suspicious, most of them like these.", more)}</p>`}
  </section>`;
};

const warningsOf = entries => {
  const found = new Map();
  for (const { object } of entries) {
    const { kind, namespace, name } = object.involvedObject ?? {};
    const key = [kind, namespace, name, object.reason].join("/");
    const known = found.get(key);
    if (Date.now() - Date.parse(timeOf(object)) < RECENT && (!known || timeOf(object) > timeOf(known))) {
      found.set(key, object);
    }
  }
  return [...found.values()].sort((a, b) => timeOf(b).localeCompare(timeOf(a)));
};

const Warnings = ({ namespace }) => {
  const kind = kinds.use().get("core/events");
  const live = useLive(kind && pathOf(kind, namespace), { fieldSelector: "type=Warning" }, WHOLE);
  const warnings = warningsOf(live.entries);
  if (!warnings.length) {
    return null;
  }
  return html`<section class="warnings">
    <h2>${t("Warnings of the last hour")}</h2>
    <ol>
      ${warnings.slice(0, MOST_WARNINGS).map(event => {
        const about = event.involvedObject ?? {};
        const target = kindNamed(about.apiVersion, about.kind);
        return html`<li key=${event.metadata.uid}>
          <time datetime=${timeOf(event)}>${age(timeOf(event))}</time>
          <span>
            <b>${event.reason}</b>${" "}
            ${target ? html`<a href=${objectHref(target, about.namespace, about.name)}>${about.kind} ${about.name}</a>` : [about.kind, about.name].filter(Boolean).join(" ")}
            <span class="message">${event.message}</span>
          </span>
        </li>`;
      })}
    </ol>
    ${warnings.length > MOST_WARNINGS && html`<a href=${listHref(kind)}>${t("All events")}</a>`}
  </section>`;
};

export const Overview = ({ namespace }) => {
  useClock(5000);
  const troubles = useTroubles(namespace);
  return html`<div class="page overview">
    <${Tiles} lists=${troubles.lists} namespace=${namespace} />
    <${Troubles} ...${troubles} namespace=${namespace} />
    <${Warnings} namespace=${namespace} />
  </div>`;
};
