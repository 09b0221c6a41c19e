// Streams the logs of one container, or of all Pods of a workload.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

import { isRejection, lines, request, withQuery } from "./api.js";
import { html } from "./html.js";
import { language, t } from "./i18n.js";
import { FULL_OBJECTS, useList } from "./informer.js";
import { kinds, pathOf } from "./kinds.js";
import { fold } from "./search.js";
import { sleep } from "./time.js";

const MAX_LINES = 10_000;
const RENDER_DELAY_MS = 150;
const MIN_BACKOFF_MS = 2000;
const MAX_BACKOFF_MS = 15_000;
const MAX_PODS = 20;
const TAIL_LINES = 5;
const MAX_TAIL_LINE_CHARS = 300;

/** How much earlier than the line before it a timestamp may be, because stdout and stderr are read separately. */
const MAX_DISORDER_MS = 2000;

/** ANSI escape sequences, such as colors. */
const ESCAPES = /\u001b\[[\d;]*[A-Za-z]/g;

/** A kubelet's own messages have no timestamp. */
const parse = (line, label) => {
  const [prefix = "", time = ""] = /^(\d{4}-\S+) /.exec(line) ?? [];
  return { time, text: line.slice(prefix.length).replace(ESCAPES, ""), label };
};

/** Remembers how far a log was read. Timestamps cannot tell, because they are neither distinct nor in order. */
class Position {
  #last = null;
  /** How often the last line has occurred in a row. */
  #repeats = 0;
  #newest = "";
  #toSkip = 0;

  /** Returns the query for the rest of the log, which begins with lines that were read already. */
  restart() {
    this.#toSkip = this.#repeats;
    return this.#last ? { sinceTime: new Date(Date.parse(this.#last.time) - MAX_DISORDER_MS).toISOString() } : { tailLines: MAX_LINES + 1 };
  }

  /** Returns whether a line is new. The last line does not recur if the container or its file was replaced. */
  advance(line) {
    const isLast = line.time === this.#last?.time && line.text === this.#last.text;
    if (this.#toSkip && line.time <= this.#newest) {
      this.#toSkip -= Number(isLast);
      return false;
    }
    if (line.time) {
      this.#toSkip = 0;
      this.#repeats = isLast ? this.#repeats + 1 : 1;
      this.#last = line;
      this.#newest = line.time > this.#newest ? line.time : this.#newest;
    }
    return true;
  }
}

/** Streams one container's log, and resumes it after an interruption. */
const follow = async ({ path, container, label }, previous, signal, add, onError) => {
  const position = new Position();
  let backoff = MIN_BACKOFF_MS;
  while (!signal.aborted) {
    backoff = Math.min(backoff * 1.5, MAX_BACKOFF_MS); // a terminated container writes nothing more
    const query = { container, timestamps: true, follow: !previous, previous, ...position.restart() };
    try {
      for await (const part of lines(withQuery(`${path}/log`, query), { signal, accept: "*/*", onOpen: () => onError("") })) {
        const newLines = part.filter(Boolean).map(line => parse(line, label)).filter(line => position.advance(line));
        backoff = newLines.length ? MIN_BACKOFF_MS : backoff;
        add(newLines);
      }
      if (previous) {
        return;
      }
    } catch (error) {
      backoff = isRejection(error) ? backoff : MIN_BACKOFF_MS;
      if (!signal.aborted) {
        onError(error instanceof TypeError ? t("The log was disconnected. Reconnecting…") : error.message);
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
      all = all.slice(-MAX_LINES - 1); // one more shows that the log is cut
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
  return { log: log.slice(-MAX_LINES), isCut: log.length > MAX_LINES, message: [...new Set(Object.values(messages))].filter(Boolean).join("\n") };
};

const Log = ({ sources, previous = false, children }) => {
  const [showPrevious, setShowPrevious] = useState(previous);
  const [filter, setFilter] = useState("");
  const [timestamps, setTimestamps] = useState(false);
  const { log, isCut, message } = useLog(sources, showPrevious);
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
  const word = fold(filter);
  const format = ({ time, label, text }) => [timestamps && time, label, text].filter(part => part || part === text).join(" ");
  const text = (word ? log.filter(line => fold(line.text).includes(word)) : log).map(format).join("\n");
  const placeholder = log.length ? word && t("Nothing matches.") : !message && t("No log output yet.");
  return html`<div class="logs">
    <div class="bar">
      ${children}
      <input id="filter" type="search" placeholder=${t("Filter lines (/)")} value=${filter} onInput=${event => setFilter(event.target.value)} />
      <label><input type="checkbox" checked=${showPrevious} onChange=${event => setShowPrevious(event.target.checked)} /> ${t("Previous container")}</label>
      <label><input type="checkbox" checked=${timestamps} onChange=${event => setTimestamps(event.target.checked)} /> ${t("Timestamps")}</label>
    </div>
    ${message && html`<p class="notice">${message}</p>`}
    ${isCut && html`<p class="notice cut">${t("Only the last {0} lines are shown and searched. kubectl logs prints the earlier ones too.", MAX_LINES.toLocaleString(language.get()))}</p>`}
    <pre class="code log" ref=${box} onScroll=${scrolled} tabindex="0">${text || placeholder}</pre>
  </div>`;
};

const shorten = line => (line.length > MAX_TAIL_LINE_CHARS ? `${line.slice(0, MAX_TAIL_LINE_CHARS)}…` : line);

/** The last log lines of one container run. Shows nothing if the log is empty or cannot be read. */
export const LogTail = ({ path, container, previous, restartCount }) => {
  const [text, setText] = useState("");
  useEffect(() => {
    const abort = new AbortController();
    request(withQuery(`${path}/log`, { container, previous, tailLines: TAIL_LINES }), { signal: abort.signal, accept: "*/*" })
      .then(response => response.text())
      .then(log => setText(log.replace(ESCAPES, "").trimEnd().split("\n").map(shorten).join("\n")), () => abort.signal.aborted || setText(""));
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
