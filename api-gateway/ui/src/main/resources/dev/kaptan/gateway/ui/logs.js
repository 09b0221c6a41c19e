// What containers write, as it comes: of one container, or of all Pods of a workload.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

import { lines, request, withQuery } from "./api.js";
import { kinds, pathOf } from "./kinds.js";
import { useLive, WHOLE } from "./live.js";
import { html } from "./markup.js";
import { pause } from "./time.js";
import { t } from "./words.js";

const MOST = 10_000;
const FIRST = 1000;
const DRAW = 150;
const AGAIN = 2000;
const LONGEST = 15_000;
const MOST_PODS = 20;
const TAIL = { tailLines: 5, limitBytes: 8192 };

/** Colours of terminals. */
const ESCAPES = /\u001b\[[\d;]*[A-Za-z]/g;

const parse = (line, label) => {
  const space = line.indexOf(" ");
  return { time: line.slice(0, space), text: line.slice(space + 1).replace(ESCAPES, ""), label };
};

/** Reads one container's log, and goes on after breaks where it was. */
const follow = async ({ path, container, label }, previous, signal, add, say) => {
  let last = "";
  let wait = AGAIN;
  while (!signal.aborted) {
    wait = Math.min(wait * 1.5, LONGEST); // a container that has ended writes no more
    const from = last ? { sinceTime: last } : { tailLines: FIRST };
    const query = { container, timestamps: true, follow: !previous, previous, ...from };
    try {
      for await (const part of lines(withQuery(`${path}/log`, query), { signal, accept: "*/*" })) {
        const fresh = part.filter(Boolean).map(line => parse(line, label)).filter(({ time }) => time > last);
        last = fresh.at(-1)?.time ?? last;
        wait = fresh.length ? AGAIN : wait;
        say("");
        add(fresh);
      }
      if (previous) {
        return;
      }
    } catch (failure) {
      if (!signal.aborted) {
        say(failure.message);
      }
    }
    await pause(wait, signal);
  }
};

const byTime = (a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0);

/** Sources are containers: the `path` of the Pod, the `container`, and a `label` for its lines. */
const useLog = (sources, previous) => {
  const [log, show] = useState([]);
  const [messages, say] = useState({});
  useEffect(() => {
    const abort = new AbortController();
    let all = [];
    let timer = 0;
    const draw = () => {
      timer = 0;
      show(all);
    };
    const add = fresh => {
      all = all.concat(fresh);
      if (sources.length > 1) {
        all.sort(byTime);
      }
      all = all.slice(-MOST);
      timer ||= setTimeout(draw, DRAW);
    };
    show([]);
    say({});
    for (const source of sources) {
      const key = `${source.path} ${source.container}`;
      const tell = message => say(told => ((told[key] ?? "") === message ? told : { ...told, [key]: message }));
      follow(source, previous, abort.signal, add, tell);
    }
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [JSON.stringify(sources), previous]);
  return { log, message: [...new Set(Object.values(messages))].filter(Boolean).join("\n") };
};

const Log = ({ sources, previous = false, children }) => {
  const [before, setBefore] = useState(previous);
  const [filter, setFilter] = useState("");
  const [times, setTimes] = useState(false);
  const { log, message } = useLog(sources, before);
  const box = useRef();
  const atEnd = useRef(true);
  useLayoutEffect(() => {
    if (atEnd.current) {
      box.current.scrollTop = box.current.scrollHeight;
    }
  });
  const scrolled = () => {
    const { scrollTop, scrollHeight, clientHeight } = box.current;
    atEnd.current = scrollTop + clientHeight > scrollHeight - 30;
  };
  const word = filter.toLowerCase();
  const write = ({ time, label, text }) => [times && time, label, text].filter(part => part || part === text).join(" ");
  const text = log.filter(line => line.text.toLowerCase().includes(word)).map(write).join("\n");
  return html`<div class="logs">
    <div class="bar">
      ${children}
      <input id="filter" type="search" placeholder=${t("Filter lines (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      <label><input type="checkbox" checked=${before} onChange=${event => setBefore(event.target.checked)} /> ${t("Previous run")}</label>
      <label><input type="checkbox" checked=${times} onChange=${event => setTimes(event.target.checked)} /> ${t("Times")}</label>
    </div>
    ${message && html`<p class="notice">${message}</p>`}
    <pre class="code log" ref=${box} onScroll=${scrolled} tabindex="0">${text || (message ? "" : t("Nothing was written yet."))}</pre>
  </div>`;
};

/** The last log lines of one container run. Shows nothing if the log is empty or cannot be read. */
export const LogTail = ({ path, container, previous, restartCount }) => {
  const [text, setText] = useState("");
  useEffect(() => {
    const abort = new AbortController();
    request(withQuery(`${path}/log`, { container, previous, ...TAIL }), { signal: abort.signal, accept: "*/*" })
      .then(response => response.text())
      .then(log => setText(log.replace(ESCAPES, "").trimEnd()), () => abort.signal.aborted || setText(""));
    return () => abort.abort();
  }, [path, container, previous, restartCount]);
  return text && html`<pre class="code log-tail">${text}</pre>`;
};

export const containersOf = ({ spec }) =>
  [...(spec.containers ?? []), ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])].map(({ name }) => name);

/** The container that is meant where none is named. */
export const usualContainer = pod =>
  pod.metadata.annotations?.["kubectl.kubernetes.io/default-container"] ?? containersOf(pod)[0];

/** What stands for all containers together; no container has such a name. */
const ALL = "*";

/** Lines say whose they are where they could be of several. */
const labelled = (path, containers, pod) =>
  containers.map(container => {
    const names = [pod, containers.length > 1 && container].filter(Boolean);
    return { path, container, label: names.length ? `${names.join(" ")} |` : "" };
  });

export const PodLog = ({ pod, path, container, previous }) => {
  const [name, choose] = useState(container || usualContainer(pod));
  const containers = containersOf(pod);
  return html`<${Log} sources=${labelled(path, name === ALL ? containers : [name])} previous=${previous}>
    <select aria-label=${t("Container")} value=${name} onChange=${event => choose(event.target.value)}>
      ${containers.map(each => html`<option value=${each}>${each}</option>`)}
      ${containers.length > 1 && html`<option value=${ALL}>${t("All containers")}</option>`}
    </select>
  <//>`;
};

/** The logs of all Pods that a query finds, in order of time. */
export const WorkloadLog = ({ namespace, query }) => {
  const kind = kinds.use().get("core/pods");
  const [all, choose] = useState(false);
  const live = useLive(pathOf(kind, namespace), query, WHOLE);
  const pods = live.entries.map(({ object }) => object).slice(0, MOST_PODS);
  const sources = pods.flatMap(pod =>
    labelled(pathOf(kind, namespace, pod.metadata.name), all ? containersOf(pod) : [usualContainer(pod)], pods.length > 1 && pod.metadata.name),
  );
  const rest = live.entries.length - pods.length;
  return html`<${Log} sources=${sources}>
    ${pods.some(pod => containersOf(pod).length > 1) &&
    html`<label><input type="checkbox" id="all-containers" checked=${all} onChange=${event => choose(event.target.checked)} /> ${t("All containers")}</label>`}
    ${rest > 0 && html`<span class="quiet">${t("{0} more Pods are left out.", rest)}</span>`}<//>`;
};
