import { useEffect, useMemo, useRef, useState } from "preact/hooks";

import { idOf, keyOf } from "./kinds.js";
import { html } from "./markup.js";
import { useClock } from "./time.js";
import { t } from "./words.js";

const ROW = 34;
const SPARE = 12;
const SAMPLE = 300;
const NARROWEST = 5;
const WIDEST = 64;

/** The column with boxes to choose rows, in characters as the others. */
const BOX = 4;

const collator = new Intl.Collator(undefined, { numeric: true });

const nameOf = ({ object }) => keyOf(object);
const byName = (a, b) => (nameOf(a) < nameOf(b) ? -1 : 1);

const sorted = (entries, column, down) => {
  if (!column) {
    return [...entries].sort(byName);
  }
  const key = column.order ?? column.text;
  const keyed = entries.map(entry => [key(entry), entry]);
  const compare = column.order ? ([a], [b]) => a - b : ([a], [b]) => collator.compare(a, b);
  keyed.sort(down ? (a, b) => compare(b, a) : compare);
  return keyed.map(([, entry]) => entry);
};

const widthOf = (column, entries) => {
  const step = Math.ceil(entries.length / SAMPLE) || 1;
  let longest = column.title.length + 1;
  for (let i = 0; i < entries.length; i += step) {
    longest = Math.max(longest, column.text(entries[i]).length);
  }
  return Math.min(WIDEST, Math.max(NARROWEST, longest)) + 3;
};

/** Keys belong to whoever is typed into. */
export const isTyping = event =>
  event.target.closest?.("input:not([type=checkbox]), textarea, select, dialog") || event.ctrlKey || event.metaKey || event.altKey;

const useKeys = (active, rows, chosen, choose, hrefOf, toggle) =>
  useEffect(() => {
    if (!active) {
      return undefined;
    }
    const steps = { ArrowDown: 1, j: 1, ArrowUp: -1, k: -1, PageDown: 20, PageUp: -20 };
    const press = event => {
      if (isTyping(event)) {
        return;
      }
      if (steps[event.key]) {
        event.preventDefault();
        choose(Math.max(0, Math.min(rows.length - 1, chosen + steps[event.key])));
      } else if (event.key === " " && toggle && rows[chosen] && !event.target.closest?.("a, button, input, summary")) {
        event.preventDefault();
        toggle(rows[chosen]);
      } else if (event.key === "Enter" && rows[chosen] && !event.target.closest?.("a, button")) {
        location.hash = hrefOf(rows[chosen]);
      }
    };
    addEventListener("keydown", press);
    return () => removeEventListener("keydown", press);
  }, [active, rows, chosen, toggle]);

const Cell = ({ column, entry, href }) => {
  const text = column.text(entry);
  const tone = column.tone?.(text);
  const inner = tone ? html`<span class=${`state ${tone}`}>${text}</span>` : text;
  return html`<td title=${text.length > 20 ? text : undefined} class=${column.order ? "number" : ""}>
    ${href ? html`<a href=${href}>${inner}</a>` : inner}
  </td>`;
};

const Box = ({ label, checked, partly = false, change }) => html`<input type="checkbox" aria-label=${label} checked=${checked} indeterminate=${partly} onChange=${change} />`;

/** Whether a row is among those that are chosen for a change. */
const isIn = (picked, { object }) => picked.has(idOf(object));

/**
 * A table of which only the visible rows are drawn. Columns have a `title`, the `text` of an entry,
 * and may have a numeric `order` and a `tone` for texts. With `keys` it listens to the keyboard. `first` is
 * the title of the column to sort by; without it names decide. With `picked`, a set of ids, rows can be
 * chosen: `pick` is the setter of that state.
 */
export const Grid = ({ columns, entries, hrefOf, keys = false, first: sortedBy = null, picked, pick }) => {
  useClock();
  const box = useRef();
  const [view, setView] = useState({ top: 0, height: 900 });
  const [order, setOrder] = useState({ title: sortedBy, down: false });
  const [chosen, choose] = useState(-1);
  const column = columns.find(({ title }) => title === order.title);
  const rows = useMemo(() => sorted(entries, column, order.down), [entries, order, columns.length]);
  const widths = useMemo(() => columns.map(each => widthOf(each, entries)), [entries, columns.length]);
  const look = () => setView({ top: box.current.scrollTop, height: box.current.clientHeight });
  useEffect(() => {
    const observer = new ResizeObserver(look);
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const { scrollTop, clientHeight } = box.current;
    const at = chosen * ROW;
    if (chosen >= 0 && (at < scrollTop || at + 2 * ROW > scrollTop + clientHeight)) {
      box.current.scrollTop = at - clientHeight / 2;
    }
  }, [chosen]);
  const toggle = entry => pick(now => now.symmetricDifference(new Set([idOf(entry.object)])));
  useKeys(keys, rows, chosen, choose, hrefOf, picked && toggle);

  // A filter may leave fewer rows than were scrolled past.
  const highest = Math.min(Math.floor(view.top / ROW), rows.length - Math.floor(view.height / ROW));
  const first = Math.max(0, highest - SPARE);
  const last = Math.min(rows.length, first + Math.ceil(view.height / ROW) + 2 * SPARE);
  const total = widths.reduce((sum, width) => sum + width, picked ? BOX : 0);
  const heading = ({ title }) => {
    const sort = title === order.title ? (order.down ? "descending" : "ascending") : undefined;
    return html`<th aria-sort=${sort}>
      <button onClick=${() => setOrder({ title, down: title === order.title && !order.down })}>${title}</button>
    </th>`;
  };
  const open = (event, entry) => {
    if (!event.target.closest("a, .pick") && getSelection().isCollapsed) {
      location.hash = hrefOf(entry);
    }
  };
  const some = picked && rows.filter(entry => isIn(picked, entry)).length;
  const pickAll = () => pick(new Set(some === rows.length ? [] : rows.map(({ object }) => idOf(object))));
  return html`<div class="grid" ref=${box} onScroll=${look}>
    <table aria-rowcount=${rows.length}>
      <colgroup>${picked && html`<col class="pick" />`}${widths.map(width => html`<col style=${{ width: `${((100 * width) / total).toFixed(2)}%`, minWidth: `${width}ch` }} />`)}</colgroup>
      <thead>
        <tr>
          ${picked && html`<th class="pick"><${Box} label=${t("Choose all")} checked=${some === rows.length} partly=${some > 0 && some < rows.length} change=${pickAll} /></th>`}
          ${columns.map(heading)}
        </tr>
      </thead>
      <tbody>
        <tr key="above" aria-hidden="true" style=${{ height: `${first * ROW}px` }}></tr>
        ${rows.slice(first, last).map(
          (entry, index) => html`<tr
            key=${nameOf(entry)}
            class=${first + index === chosen ? "chosen" : ""}
            onClick=${event => open(event, entry)}
          >
            ${picked && html`<td class="pick"><${Box} label=${entry.object.metadata.name} checked=${isIn(picked, entry)} change=${() => toggle(entry)} /></td>`}
            ${columns.map((each, at) => html`<${Cell} column=${each} entry=${entry} href=${at === 0 ? hrefOf(entry) : undefined} />`)}
          </tr>`,
        )}
        <tr key="below" aria-hidden="true" style=${{ height: `${(rows.length - last) * ROW}px` }}></tr>
      </tbody>
    </table>
  </div>`;
};
