// Streams the logs of one container, or of all Pods of a workload.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

import { lines, request, withQuery } from "./api.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { FULL_OBJECTS, useList } from "./informer.js";
import { kinds, pathOf } from "./kinds.js";
import { sleep } from "./time.js";

const MAX_LINES = 10_000;
const INITIAL_LINES = 1000;
const RENDER_DELAY_MS = 150;
const MIN_BACKOFF_MS = 2000;
const MAX_BACKOFF_MS = 15_000;
const MAX_PODS = 20;
const TAIL = { tailLines: 5, limitBytes: 8192 };

/** ANSI escape sequences, such as colors. */
const ESCAPES = /\u001b\[[\d;]*[A-Za-z]/g;

const parse = (line, label) => {
  const space = line.indexOf(" ");
  return { time: line.slice(0, space), text: line.slice(space + 1).replace(ESCAPES, ""), label };
};

/** Streams one container's log, and resumes from the last timestamp after an interruption. */
const follow = async ({ path, container, label }, previous, signal, add, onError) => {
  let last = "";
  let backoff = MIN_BACKOFF_MS;
  while (!signal.aborted) {
    backoff = Math.min(backoff * 1.5, MAX_BACKOFF_MS); // a terminated container writes nothing more
    const from = last ? { sinceTime: last } : { tailLines: INITIAL_LINES };
    const query = { container, timestamps: true, follow: !previous, previous, ...from };
    try {
      for await (const part of lines(withQuery(`${path}/log`, query), { signal, accept: "*/*" })) {
        const newLines = part.filter(Boolean).map(line => parse(line, label)).filter(({ time }) => time > last);
        last = newLines.at(-1)?.time ?? last;
        backoff = newLines.length ? MIN_BACKOFF_MS : backoff;
        onError("");
        add(newLines);
      }
      if (previous) {
        return;
      }
    } catch (error) {
      if (!signal.aborted) {
        onError(error.message);
      }
    }
    await sleep(backoff, signal);
  }
};

const byTime = (a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0);

/** Each source is a container: its Pod's `path`, the `container` name, and a `label` for its lines. */
const useLog = (sources, previous) => {
  const [log, setLog] = useState([]);
  const [messages, setMessages] = useState({});
  useEffect(() => {
    const abort = new AbortController();
    let all = [];
    let timer = 0;
    const flush = () => {
      timer = 0;
      setLog(all);
    };
    const add = newLines => {
      all = all.concat(newLines);
      if (sources.length > 1) {
        all.sort(byTime);
      }
      all = all.slice(-MAX_LINES);
      timer ||= setTimeout(flush, RENDER_DELAY_MS);
    };
    setLog([]);
    setMessages({});
    for (const source of sources) {
      const key = `${source.path} ${source.container}`;
      const reportError = message => setMessages(current => ((current[key] ?? "") === message ? current : { ...current, [key]: message }));
      follow(source, previous, abort.signal, add, reportError);
    }
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [JSON.stringify(sources), previous]);
  return { log, message: [...new Set(Object.values(messages))].filter(Boolean).join("\n") };
};

const Log = ({ sources, previous = false, children }) => {
  const [showPrevious, setShowPrevious] = useState(previous);
  const [filter, setFilter] = useState("");
  const [timestamps, setTimestamps] = useState(false);
  const { log, message } = useLog(sources, showPrevious);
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
  const format = ({ time, label, text }) => [timestamps && time, label, text].filter(part => part || part === text).join(" ");
  const text = log.filter(line => line.text.toLowerCase().includes(word)).map(format).join("\n");
  return html`<div class="logs">
    <div class="bar">
      ${children}
      <input id="filter" type="search" placeholder=${t("Filter lines (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      <label><input type="checkbox" checked=${showPrevious} onChange=${event => setShowPrevious(event.target.checked)} /> ${t("Previous container")}</label>
      <label><input type="checkbox" checked=${timestamps} onChange=${event => setTimestamps(event.target.checked)} /> ${t("Timestamps")}</label>
    </div>
    ${message && html`<p class="notice">${message}</p>`}
    <pre class="code log" ref=${box} onScroll=${scrolled} tabindex="0">${text || (message ? "" : t("No log output yet."))}</pre>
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

/** Returns the container that kubectl uses by default. */
export const defaultContainer = pod =>
  pod.metadata.annotations?.["kubectl.kubernetes.io/default-container"] ?? containersOf(pod)[0];

/** Selects all containers. It is not a valid container name. */
const ALL = "*";

/** Lines are labeled with their Pod and container if there are several. */
const sourcesOf = (path, containers, pod) =>
  containers.map(container => {
    const names = [pod, containers.length > 1 && container].filter(Boolean);
    return { path, container, label: names.length ? `${names.join(" ")} |` : "" };
  });

export const PodLog = ({ pod, path, container, previous }) => {
  const [name, setName] = useState(container || defaultContainer(pod));
  const containers = containersOf(pod);
  return html`<${Log} sources=${sourcesOf(path, name === ALL ? containers : [name])} previous=${previous}>
    <select aria-label=${t("Container")} value=${name} onChange=${event => setName(event.target.value)}>
      ${containers.map(each => html`<option value=${each}>${each}</option>`)}
      ${containers.length > 1 && html`<option value=${ALL}>${t("All containers")}</option>`}
    </select>
  <//>`;
};

/** The logs of all Pods that match a query, merged by timestamp. */
export const WorkloadLog = ({ namespace, query }) => {
  const kind = kinds.use().get("core/pods");
  const [all, setAll] = useState(false);
  const list = useList(pathOf(kind, namespace), query, FULL_OBJECTS);
  const pods = list.entries.map(({ object }) => object).slice(0, MAX_PODS);
  const sources = pods.flatMap(pod =>
    sourcesOf(pathOf(kind, namespace, pod.metadata.name), all ? containersOf(pod) : [defaultContainer(pod)], pods.length > 1 && pod.metadata.name),
  );
  const rest = list.entries.length - pods.length;
  return html`<${Log} sources=${sources}>
    ${pods.some(pod => containersOf(pod).length > 1) &&
    html`<label><input type="checkbox" id="all-containers" checked=${all} onChange=${event => setAll(event.target.checked)} /> ${t("All containers")}</label>`}
    ${rest > 0 && html`<span class="muted">${t("{0} more Pods are not shown.", rest)}</span>`}<//>`;
};
