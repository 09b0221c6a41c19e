import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import { html } from "./html.js";
import { t } from "./i18n.js";
import { idOf } from "./kinds.js";
import { useRefresh } from "./time.js";

const ROW_HEIGHT = 34;
const OVERSCAN_ROWS = 12;
const WIDTH_SAMPLE_ROWS = 300;
const MIN_COLUMN_CHARS = 5;
const MAX_COLUMN_CHARS = 64;

const CHECKBOX_COLUMN_CHARS = 4;

const collator = new Intl.Collator(undefined, { numeric: true });

const byName = (a, b) => (a.key < b.key ? -1 : 1);

/** Cells without a number come last. */
const byNumber = ([a], [b]) => a - b || Number.isNaN(a) - Number.isNaN(b);

const sorted = (entries, column, descending) => {
  if (!column) {
    return [...entries].sort(byName);
  }
  const key = column.order ?? column.text;
  const keyed = entries.map(entry => [key(entry), entry]);
  const compare = column.order ? byNumber : ([a], [b]) => collator.compare(a, b);
  keyed.sort(descending ? (a, b) => compare(b, a) : compare);
  return keyed.map(([, entry]) => entry);
};

const widthOf = (column, entries) => {
  const step = Math.ceil(entries.length / WIDTH_SAMPLE_ROWS) || 1;
  let longest = column.title.length + 1;
  for (let i = 0; i < entries.length; i += step) {
    longest = Math.max(longest, column.text(entries[i]).length);
  }
  return Math.min(column.maxChars ?? MAX_COLUMN_CHARS, Math.max(MIN_COLUMN_CHARS, longest)) + 3;
};

/** Shortcuts are disabled while the user types or a terminal is opening, and with modifier keys. */
export const isTyping = event =>
  event.target.closest?.("input:not([type=checkbox]), textarea, select, dialog, .editor") || document.querySelector(".terminal-box:empty") || event.ctrlKey || event.metaKey || event.altKey;

const STEPS = { j: 1, k: -1 };
const SCROLLING_STEPS = { ...STEPS, ArrowDown: 1, ArrowUp: -1, PageDown: 20, PageUp: -20 };

/**
 * Handles the keys of the table that has the focus, or else of the page's first. Moving the cursor takes the focus,
 * because Space and Enter would otherwise go to the link or checkbox that was clicked last.
 */
const useKeys = ({ box, scrolls, row, move, open, toggle }) =>
  useLayoutEffect(() => {
    const onKeyDown = event => {
      const focused = event.target.closest?.(".data-table");
      if (isTyping(event) || box.current !== (focused ?? document.querySelector(".data-table"))) {
        return;
      }
      const step = (scrolls || focused ? SCROLLING_STEPS : STEPS)[event.key];
      const action = { " ": toggle, Enter: open }[event.key];
      const isTaken = event.target.closest?.(event.key === " " ? "button, input, summary" : "a, button, summary");
      if (step) {
        event.preventDefault();
        box.current.focus();
        move(step);
      } else if (action && row && !isTaken) {
        event.preventDefault();
        action(row);
      }
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  });

const Cell = ({ column, entry, href }) => {
  const text = column.text(entry);
  const severity = column.severity?.(text);
  const inner = severity ? html`<span class=${`state ${severity}`}>${text}</span>` : text;
  return html`<td title=${text.length > 20 ? text : undefined} class=${column.order ? "number" : ""} style=${column.maxChars && { maxWidth: `${column.maxChars}ch` }}>
    ${href ? html`<a href=${href}>${inner}</a>` : inner}
  </td>`;
};

const Checkbox = ({ label, checked, indeterminate = false, onChange }) => html`<input type="checkbox" aria-label=${label} checked=${checked} indeterminate=${indeterminate} onChange=${onChange} />`;

const isSelected = (selected, { object }) => selected.has(idOf(object));

/**
 * A virtualized table. A column has a `title` and a `text` function, and optionally a numeric `order`, a `severity` and `maxChars`.
 * `predicate` filters the entries, which are sorted only once. `scrolls` says that the arrow keys are the table's, not the page's.
 * `sortedBy` is the title of the initial sort column; the default is the name.
 * Rows can be selected if `selected`, a set of IDs, and `setSelected` are given.
 */
export const Table = ({ columns, entries, hrefOf, predicate, scrolls = false, sortedBy = null, selected, setSelected }) => {
  useRefresh();
  const box = useRef();
  const [view, setView] = useState({ top: 0, height: 900 });
  const [order, setOrder] = useState({ title: sortedBy, descending: false });
  // The cursor stays on its object. If that is gone, the next move starts at its last position.
  const [position, setPosition] = useState({ key: null, index: -1 });
  const column = columns.find(({ title }) => title === order.title);
  const all = useMemo(() => sorted(entries, column, order.descending), [entries, order, columns.length]);
  const rows = useMemo(() => (predicate ? all.filter(predicate) : all), [all, predicate]);
  const cursor = useMemo(() => (position.key ? rows.findIndex(({ key }) => key === position.key) : -1), [rows, position]);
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
    if (cursor >= 0 && document.activeElement === box.current && (at < scrollTop || at + 2 * ROW_HEIGHT > scrollTop + clientHeight)) {
      box.current.scrollTop = at - clientHeight / 2;
    }
  }, [position]);
  const moveTo = index => rows[index] && setPosition({ key: rows[index].key, index });
  const move = step => moveTo(Math.max(0, Math.min(rows.length - 1, cursor < 0 ? position.index : cursor + step)));
  const toggle = entry => {
    moveTo(rows.indexOf(entry));
    setSelected(current => current.symmetricDifference(new Set([idOf(entry.object)])));
  };
  const open = entry => {
    location.hash = hrefOf(entry);
  };
  useKeys({ box, scrolls, row: rows[cursor], move, open, toggle: selected && toggle });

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
  const click = (event, entry) => !event.target.closest("a, .select") && getSelection().isCollapsed && open(entry);
  const selectedCount = selected?.size ? rows.filter(entry => isSelected(selected, entry)).length : 0;
  const toggleAll = () => setSelected(new Set(selectedCount === rows.length ? [] : rows.map(({ object }) => idOf(object))));
  return html`<div class="data-table" hidden=${!rows.length} tabindex="0" ref=${box} onScroll=${updateView}>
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
            key=${entry.key}
            class=${first + index === cursor ? "cursor" : ""}
            onClick=${event => click(event, entry)}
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
