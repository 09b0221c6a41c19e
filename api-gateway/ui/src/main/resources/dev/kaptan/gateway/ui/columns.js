// Table columns, from the column definitions of the API's Table.
import { timeOf } from "./diagnosis.js";
import { t } from "./i18n.js";
import { isCustom, isEvent, keyOf } from "./kinds.js";
import { formatBytes, formatCores } from "./quantity.js";
import { formatDuration, parseDuration } from "./time.js";

const BAD = /Err|BackOff|Fail|OOM|NotReady|Lost|Evicted|Unknown|Invalid|Unhealthy|^False/;
const WAIT = /Pending|Creating|^Init|Terminating|Released|Suspended|Disabled|Warning/;
const GOOD = /^(Running|Ready|Active|Bound|Available|Complete|Completed|Succeeded|True)$/;

/** Returns "bad", "wait", "good" or "plain" for a status text. */
export const severityOf = text => (BAD.test(text) ? "bad" : WAIT.test(text) ? "wait" : GOOD.test(text) ? "good" : "plain");

const fractionSeverity = text => {
  const [ready, desired] = text.split("/");
  return desired !== undefined && Number(ready) < Number(desired) ? "wait" : undefined;
};

const SEVERITIES = { Status: severityOf, Available: severityOf, Phase: severityOf, Type: text => (text === "Warning" ? "wait" : undefined), Ready: fractionSeverity };

/** An Event column that is computed from the full object. */
export const LAST_SEEN = "Last Seen";

/** Keeps the message of an Event on the screen. */
const MAX_EVENT_CHARS = { Reason: 14, Object: 16, Message: 28 };

/** How far the clocks of the browser and the server, and the time of a response, may be apart. */
const TOLERANCE_MS = 2000;

/** A column of the time since a moment, which `momentOf` returns in milliseconds. If that is NaN, it shows the cell. */
const elapsedColumn = (cell, momentOf) => ({
  text: entry => (Number.isNaN(momentOf(entry)) ? cell(entry) : formatDuration(Date.now() - momentOf(entry))),
  order: entry => -momentOf(entry),
});

/** The server sends a duration that was rounded down, and is as old as the row. The creation time is exact, if it fits. */
const momentIn = (text, { receivedAt, object }) => {
  const created = Date.parse(object.metadata.creationTimestamp);
  const fits = [-TOLERANCE_MS, -TOLERANCE_MS / 2, 0].some(offset => formatDuration(receivedAt - created + offset) === text);
  return fits ? created : receivedAt - parseDuration(text);
};

const durationColumn = cell => elapsedColumn(cell, entry => momentIn(cell(entry), entry));

/** A custom resource's cell of the type "date" is a duration, and that of a built-in kind is a timestamp. */
const dateColumn = cell => {
  const { text, order } = durationColumn(cell);
  return { text, order: entry => order(entry) || -Date.parse(cell(entry)) };
};

const eventColumns = {
  [LAST_SEEN]: cell => elapsedColumn(cell, ({ object }) => Date.parse(timeOf(object))),
  "First Seen": durationColumn,
};

/** The columns of built-in kinds that change with time, although their type is "string". */
const TIME_COLUMNS = {
  "core/events": eventColumns,
  "events.k8s.io/events": eventColumns,
  "batch/cronjobs": { "Last Schedule": durationColumn },
  "batch/jobs": {
    Duration: cell => {
      const duration = entry => parseDuration(cell(entry)) + (entry.cells.includes("Complete") ? 0 : Date.now() - entry.receivedAt);
      return { text: entry => (Number.isNaN(duration(entry)) ? cell(entry) : formatDuration(duration(entry))), order: duration };
    },
  },
  "core/pods": {
    Restarts: cell => ({
      text: entry => cell(entry).replace(/\((\w+) ago\)/, (_, since) => `(${formatDuration(parseDuration(since) + Date.now() - entry.receivedAt)} ago)`),
      order: entry => parseInt(cell(entry)),
    }),
  },
};

const columnOf = (kind, { name, type }, index) => {
  const cell = entry => String(entry.cells[index] ?? "");
  const title = name === "Age" ? t("Age") : name;
  const timeColumn = type === "date" ? dateColumn : name === "Age" && !isCustom(kind) ? durationColumn : new Map(Object.entries(TIME_COLUMNS[kind.id] ?? {})).get(name);
  if (timeColumn) {
    return { title, ...timeColumn(cell) };
  }
  const number = type === "integer" || type === "number";
  const maxChars = isEvent(kind) ? MAX_EVENT_CHARS[name] : undefined;
  return { title, text: cell, maxChars, severity: SEVERITIES[name], order: number ? entry => Number(entry.cells[index]) : undefined };
};

const usageColumns = usage => {
  const usageOf = ({ object }) => usage.get(keyOf(object));
  const column = (title, resource, format) => ({
    title,
    text: entry => (usageOf(entry) ? format(usageOf(entry)[resource]) : ""),
    order: entry => usageOf(entry)?.[resource] ?? -1,
  });
  return [column(t("CPU"), "cpu", formatCores), column(t("Memory"), "memory", formatBytes)];
};

/**
 * @param wide whether low-priority columns are shown
 * @param usage the objects' resource usage, or null if it is unknown
 */
export const columnsOf = (kind, definitions, { namespaces, wide, usage }) => {
  const columns = definitions
    .map((definition, index) => ({ ...columnOf(kind, definition, index), shown: wide || !definition.priority }))
    .filter(({ shown }) => shown);
  const namespace = { title: "Namespace", text: entry => entry.object.metadata.namespace ?? "" };
  const [first, ...others] = columns;
  return [first, ...(namespaces ? [namespace] : []), ...others, ...(usage ? usageColumns(usage) : [])].filter(Boolean);
};
