// The columns of a kind, as the API's Table has them.
import { keyOf } from "./kinds.js";
import { bytes, cores } from "./quantity.js";
import { age } from "./time.js";
import { timeOf } from "./trouble.js";
import { t } from "./words.js";

const BAD = /Err|BackOff|Fail|OOM|NotReady|Lost|Evicted|Unknown|Invalid|Unhealthy|^False/;
const WAIT = /Pending|Creating|^Init|Terminating|Released|Suspended|Disabled|Warning/;
const GOOD = /^(Running|Ready|Active|Bound|Available|Complete|Completed|Succeeded|True)$/;

/** How the text of a state looks: "bad", "wait", "good" or nothing. */
export const toneOf = text => (BAD.test(text) ? "bad" : WAIT.test(text) ? "wait" : GOOD.test(text) ? "good" : "plain");

const fractionTone = text => {
  const [some, all] = text.split("/");
  return all !== undefined && Number(some) < Number(all) ? "wait" : undefined;
};

const TONES = { Status: toneOf, Available: toneOf, Phase: toneOf, Type: text => (text === "Warning" ? "wait" : undefined), Ready: fractionTone };

/** A column of events, whose rows need the whole object for it. */
export const LAST_SEEN = "Last Seen";

const created = entry => Date.parse(entry.object.metadata.creationTimestamp);

const ofDefinition = ({ name, type }, index) => {
  if (name === "Age") {
    return { title: t("Age"), text: entry => age(entry.object.metadata.creationTimestamp), order: entry => -created(entry) };
  }
  // The server's text would stay as it was when the event was sent.
  if (name === LAST_SEEN) {
    return { title: name, text: ({ object }) => age(timeOf(object)), order: ({ object }) => -Date.parse(timeOf(object)) };
  }
  const text = entry => String(entry.cells[index] ?? "");
  const number = type === "integer" || type === "number";
  return { title: name, text, tone: TONES[name], order: number ? entry => Number(entry.cells[index]) : undefined };
};

const ofUsage = usage => {
  const known = ({ object }) => usage.get(keyOf(object));
  const column = (title, resource, write) => ({
    title,
    text: entry => (known(entry) ? write(known(entry)[resource]) : ""),
    order: entry => known(entry)?.[resource] ?? -1,
  });
  return [column(t("CPU"), "cpu", cores), column(t("Memory"), "memory", bytes)];
};

/**
 * @param wide whether columns of lesser priority are shown
 * @param usage what the objects use; null where that is unknown
 */
export const columnsOf = (definitions, { namespaces, wide, usage }) => {
  const columns = definitions
    .map((definition, index) => ({ ...ofDefinition(definition, index), shown: wide || !definition.priority }))
    .filter(({ shown }) => shown);
  const namespace = { title: "Namespace", text: entry => entry.object.metadata.namespace ?? "" };
  const [first, ...others] = columns;
  return [first, ...(namespaces ? [namespace] : []), ...others, ...(usage ? ofUsage(usage) : [])].filter(Boolean);
};
