import { useEffect, useMemo, useRef, useState } from "preact/hooks";

import { html } from "./html.js";
import { t } from "./i18n.js";
import { idOf, keyOf } from "./kinds.js";
import { useRefresh } from "./time.js";

const ROW_HEIGHT = 34;
const OVERSCAN_ROWS = 12;
const WIDTH_SAMPLE_ROWS = 300;
const MIN_COLUMN_CHARS = 5;
const MAX_COLUMN_CHARS = 64;

const CHECKBOX_COLUMN_CHARS = 4;

const collator = new Intl.Collator(undefined, { numeric: true });

const nameOf = ({ object }) => keyOf(object);
const byName = (a, b) => (nameOf(a) < nameOf(b) ? -1 : 1);

const sorted = (entries, column, descending) => {
  if (!column) {
    return [...entries].sort(byName);
  }
  const key = column.order ?? column.text;
  const keyed = entries.map(entry => [key(entry), entry]);
  const compare = column.order ? ([a], [b]) => a - b : ([a], [b]) => collator.compare(a, b);
  keyed.sort(descending ? (a, b) => compare(b, a) : compare);
  return keyed.map(([, entry]) => entry);
};

const widthOf = (column, entries) => {
  const step = Math.ceil(entries.length / WIDTH_SAMPLE_ROWS) || 1;
  let longest = column.title.length + 1;
  for (let i = 0; i < entries.length; i += step) {
    longest = Math.max(longest, column.text(entries[i]).length);
  }
  return Math.min(MAX_COLUMN_CHARS, Math.max(MIN_COLUMN_CHARS, longest)) + 3;
};

/** Shortcuts are disabled while the user types, and with modifier keys. */
export const isTyping = event =>
  event.target.closest?.("input:not([type=checkbox]), textarea, select, dialog") || event.ctrlKey || event.metaKey || event.altKey;

const useKeys = (active, rows, cursor, setCursor, hrefOf, toggle) =>
  useEffect(() => {
    if (!active) {
      return undefined;
    }
    const steps = { ArrowDown: 1, j: 1, ArrowUp: -1, k: -1, PageDown: 20, PageUp: -20 };
    const onKeyDown = event => {
      if (isTyping(event)) {
        return;
      }
      if (steps[event.key]) {
        event.preventDefault();
        setCursor(Math.max(0, Math.min(rows.length - 1, cursor + steps[event.key])));
      } else if (event.key === " " && toggle && rows[cursor] && !event.target.closest?.("a, button, input, summary")) {
        event.preventDefault();
        toggle(rows[cursor]);
      } else if (event.key === "Enter" && rows[cursor] && !event.target.closest?.("a, button")) {
        location.hash = hrefOf(rows[cursor]);
      }
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  }, [active, rows, cursor, toggle]);

const Cell = ({ column, entry, href }) => {
  const text = column.text(entry);
  const severity = column.severity?.(text);
  const inner = severity ? html`<span class=${`state ${severity}`}>${text}</span>` : text;
  return html`<td title=${text.length > 20 ? text : undefined} class=${column.order ? "number" : ""}>
    ${href ? html`<a href=${href}>${inner}</a>` : inner}
  </td>`;
};

const Checkbox = ({ label, checked, indeterminate = false, onChange }) => html`<input type="checkbox" aria-label=${label} checked=${checked} indeterminate=${indeterminate} onChange=${onChange} />`;

const isSelected = (selected, { object }) => selected.has(idOf(object));

/**
 * A virtualized table. A column has a `title` and a `text` function, and optionally a numeric `order` and a `severity`.
 * `keys` enables keyboard navigation. `sortedBy` is the title of the initial sort column; the default is the name.
 * Rows can be selected if `selected`, a set of IDs, and `setSelected` are given.
 */
export const Table = ({ columns, entries, hrefOf, keys = false, sortedBy = null, selected, setSelected }) => {
  useRefresh();
  const box = useRef();
  const [view, setView] = useState({ top: 0, height: 900 });
  const [order, setOrder] = useState({ title: sortedBy, descending: false });
  const [cursor, setCursor] = useState(-1);
  const column = columns.find(({ title }) => title === order.title);
  const rows = useMemo(() => sorted(entries, column, order.descending), [entries, order, columns.length]);
  const widths = useMemo(() => columns.map(each => widthOf(each, entries)), [entries, columns.length]);
  const updateView = () => setView({ top: box.current.scrollTop, height: box.current.clientHeight });
  useEffect(() => {
    const observer = new ResizeObserver(updateView);
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const { scrollTop, clientHeight } = box.current;
    const at = cursor * ROW_HEIGHT;
    if (cursor >= 0 && (at < scrollTop || at + 2 * ROW_HEIGHT > scrollTop + clientHeight)) {
      box.current.scrollTop = at - clientHeight / 2;
    }
  }, [cursor]);
  const toggle = entry => setSelected(current => current.symmetricDifference(new Set([idOf(entry.object)])));
  useKeys(keys, rows, cursor, setCursor, hrefOf, selected && toggle);

  // A filter may leave fewer rows than the scroll position implies.
  const highest = Math.min(Math.floor(view.top / ROW_HEIGHT), rows.length - Math.floor(view.height / ROW_HEIGHT));
  const first = Math.max(0, highest - OVERSCAN_ROWS);
  const last = Math.min(rows.length, first + Math.ceil(view.height / ROW_HEIGHT) + 2 * OVERSCAN_ROWS);
  const total = widths.reduce((sum, width) => sum + width, selected ? CHECKBOX_COLUMN_CHARS : 0);
  const heading = ({ title }) => {
    const sort = title === order.title ? (order.descending ? "descending" : "ascending") : undefined;
    return html`<th aria-sort=${sort}>
      <button onClick=${() => setOrder({ title, descending: title === order.title && !order.descending })}>${title}</button>
    </th>`;
  };
  const open = (event, entry) => {
    if (!event.target.closest("a, .select") && getSelection().isCollapsed) {
      location.hash = hrefOf(entry);
    }
  };
  const selectedCount = selected && rows.filter(entry => isSelected(selected, entry)).length;
  const toggleAll = () => setSelected(new Set(selectedCount === rows.length ? [] : rows.map(({ object }) => idOf(object))));
  return html`<div class="data-table" ref=${box} onScroll=${updateView}>
    <table aria-rowcount=${rows.length}>
      <colgroup>${selected && html`<col class="select" />`}${widths.map(width => html`<col style=${{ width: `${((100 * width) / total).toFixed(2)}%`, minWidth: `${width}ch` }} />`)}</colgroup>
      <thead>
        <tr>
          ${selected && html`<th class="select"><${Checkbox} label=${t("Select all")} checked=${selectedCount === rows.length} indeterminate=${selectedCount > 0 && selectedCount < rows.length} onChange=${toggleAll} /></th>`}
          ${columns.map(heading)}
        </tr>
      </thead>
      <tbody>
        <tr key="above" aria-hidden="true" style=${{ height: `${first * ROW_HEIGHT}px` }}></tr>
        ${rows.slice(first, last).map(
          (entry, index) => html`<tr
            key=${nameOf(entry)}
            class=${first + index === cursor ? "cursor" : ""}
            onClick=${event => open(event, entry)}
          >
            ${selected && html`<td class="select"><${Checkbox} label=${entry.object.metadata.name} checked=${isSelected(selected, entry)} onChange=${() => toggle(entry)} /></td>`}
            ${columns.map((each, at) => html`<${Cell} column=${each} entry=${entry} href=${at === 0 ? hrefOf(entry) : undefined} />`)}
          </tr>`,
        )}
        <tr key="below" aria-hidden="true" style=${{ height: `${(rows.length - last) * ROW_HEIGHT}px` }}></tr>
      </tbody>
    </table>
  </div>`;
};
