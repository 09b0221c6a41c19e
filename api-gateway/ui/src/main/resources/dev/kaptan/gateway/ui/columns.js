// Table columns, from the column definitions of the API's Table.
import { timeOf } from "./diagnosis.js";
import { t } from "./i18n.js";
import { keyOf } from "./kinds.js";
import { formatBytes, formatCores } from "./quantity.js";
import { age } from "./time.js";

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

const created = entry => Date.parse(entry.object.metadata.creationTimestamp);

const columnOf = ({ name, type }, index) => {
  if (name === "Age") {
    return { title: t("Age"), text: entry => age(entry.object.metadata.creationTimestamp), order: entry => -created(entry) };
  }
  // The server's text would not advance with time.
  if (name === LAST_SEEN) {
    return { title: name, text: ({ object }) => age(timeOf(object)), order: ({ object }) => -Date.parse(timeOf(object)) };
  }
  const text = entry => String(entry.cells[index] ?? "");
  const number = type === "integer" || type === "number";
  return { title: name, text, severity: SEVERITIES[name], order: number ? entry => Number(entry.cells[index]) : undefined };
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
export const columnsOf = (definitions, { namespaces, wide, usage }) => {
  const columns = definitions
    .map((definition, index) => ({ ...columnOf(definition, index), shown: wide || !definition.priority }))
    .filter(({ shown }) => shown);
  const namespace = { title: "Namespace", text: entry => entry.object.metadata.namespace ?? "" };
  const [first, ...others] = columns;
  return [first, ...(namespaces ? [namespace] : []), ...others, ...(usage ? usageColumns(usage) : [])].filter(Boolean);
};
