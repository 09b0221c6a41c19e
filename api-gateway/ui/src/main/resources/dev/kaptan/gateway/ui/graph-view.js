// Renders the resource map: cards, edges and keyboard navigation.
import { useEffect, useRef, useState } from "preact/hooks";

import { rootOf } from "./graph.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { findKind, kinds, objectHref } from "./kinds.js";
import { CARD_HEIGHT, isOpen, layout, MAX_MEMBERS } from "./layout.js";

const GAP = 44;
const MAX_COLUMN_WIDTH = 300;
const MIN_COLUMN_WIDTH = 190;
const INDENT = 14;

const kindOf = ({ id, owner }, served) => (id ? served.get(id) : findKind(owner.apiVersion, owner.kind));

const hrefOf = (kind, namespace, name) => kind && objectHref(kind, kind.namespaced ? namespace : "", name);

/** A group of Pods is named after its owner, and a group of PersistentVolumeClaims after their common prefix. */
const titleOf = card => {
  const { objects, name, parent } = card;
  return objects.length > 1 ? `${objects.length} × ${parent ? rootOf(card).name : name.replace(/-[^-]*$/, "")}` : name;
};

const Card = ({ card, kind, href, current, opened, toggle, style }) => {
  const { objects, name, state, severity, message, links } = card;
  // Describes the edges in text, for screen readers.
  const targets = links.map(({ to }) => titleOf(to)).join(", ");
  const inner = html`<small>${kind?.name ?? card.owner?.kind}</small> <span class=${`state ${severity}`}>${state}</span> <b>${titleOf(card)}</b>
    ${message && html` <span class="message">${message}</span>`}
    ${targets && html` <span class="message">${links[0].uses ? t("Used by {0}.", targets) : t("Routes to {0}.", targets)}</span>`}`;
  const attributes = { class: `card ${message ? severity : ""}`, title: message || name, style, "data-card": `${kind?.name ?? card.owner?.kind} ${titleOf(card)}` };
  return objects.length > 1
    ? html`<button ...${attributes} aria-expanded=${opened} onClick=${toggle}>${inner}</button>`
    : html`<a ...${attributes} href=${href} aria-current=${current ? "true" : undefined}>${inner}</a>`;
};

const Members = ({ card, kind, namespace, style }) => {
  const rest = card.objects.length - MAX_MEMBERS;
  return html`<ul class="members" style=${style}>
    ${card.objects.slice(0, MAX_MEMBERS).map(({ metadata: { name } }) => html`<li key=${name}><a data-card href=${hrefOf(kind, namespace, name)}>${name}</a></li>`)}
    ${rest > 0 && html`<li class="muted">${t("and {0} more", rest)}</li>`}
  </ul>`;
};

const curve = ([x, y], [toX, toY]) => {
  const middle = (x + toX) / 2;
  return `M${x} ${y}C${middle} ${y} ${middle} ${toY} ${toX} ${toY}`;
};

const Edges = ({ places, columns, height, step }) => {
  const at = (card, right) => {
    const { column, top } = places.get(card);
    return [column * step + (right ? step - GAP : 0), top + CARD_HEIGHT / 2];
  };
  const lines = [...places.keys()].flatMap(card => [
    ...(card.parent ? [{ d: curve(at(card.parent, true), at(card)) }] : []),
    ...card.links
      .filter(({ to }) => places.has(to))
      .map(({ to, uses, weak }) => (uses ? { d: curve(at(to, true), at(card)), type: "uses" } : { d: curve(at(card), at(to, true)), type: weak ? "weak" : "routes" })),
  ]);
  return html`<svg width=${columns * step - GAP} height=${height} aria-hidden="true">
    <marker id="arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker>
    ${lines.map(({ d, type }) => html`<path class=${type} d=${d} marker-end=${type && type !== "uses" ? "url(#arrow)" : undefined} />`)}
  </svg>`;
};

const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

const centerOf = card => {
  const { left, top, width, height } = card.getBoundingClientRect();
  return [left + width / 2, top + height / 2];
};

/** An arrow key moves the focus to the nearest card in its direction. */
const moveFocus = event => {
  const step = DIRECTIONS[event.key];
  const from = event.target.closest("[data-card]");
  if (!step || !from || event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  event.preventDefault();
  const [x, y] = centerOf(from);
  const distanceTo = card => {
    const [right, down] = [centerOf(card)[0] - x, centerOf(card)[1] - y];
    const ahead = right * step[0] + down * step[1];
    return ahead > 1 ? ahead + 3 * Math.abs(right * step[1] + down * step[0]) : Infinity;
  };
  const cards = [...event.currentTarget.querySelectorAll("[data-card]")].map(card => ({ card, distance: distanceTo(card) }));
  cards.reduce((best, each) => (each.distance < best.distance ? each : best), { distance: Infinity }).card?.focus();
};

const useWidth = box => {
  const [width, setWidth] = useState(1000);
  useEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setWidth(contentRect.width));
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  return width;
};

/**
 * Renders the cards as a nested list. They are positioned by the layout, or stacked if the window is narrow
 * or `plain` is set. `uid` identifies the object to highlight.
 */
export const GraphView = ({ components, namespace, uid, plain }) => {
  const served = kinds.use();
  const box = useRef();
  const width = useWidth(box);
  const [opened, open] = useState(new Set());
  const placed = layout(components, opened);
  const step = Math.max(MIN_COLUMN_WIDTH, Math.min(MAX_COLUMN_WIDTH, (width + GAP) / placed.columns));
  const listed = plain || width < 2 * MIN_COLUMN_WIDTH;
  const toggle = key => open(new Set(opened.has(key) ? [...opened].filter(each => each !== key) : [...opened, key]));
  const styleOf = (card, down = 0, indent = 0) => {
    const { column, top } = placed.places.get(card);
    return listed ? {} : { left: `${column * step + indent}px`, top: `${top + down}px`, width: `${step - GAP - indent}px` };
  };
  const item = card => {
    const kind = kindOf(card, served);
    const current = uid && (card.key === uid || card.objects[0]?.metadata.uid === uid);
    return html`<li key=${card.key}>
      <${Card} card=${card} kind=${kind} href=${hrefOf(kind, namespace, card.name)} current=${current} opened=${isOpen(card, opened)} toggle=${() => toggle(card.key)} style=${styleOf(card)} />
      ${isOpen(card, opened) && html`<${Members} card=${card} kind=${kind} namespace=${namespace} style=${styleOf(card, CARD_HEIGHT + 4, INDENT)} />`}
      ${card.children.length > 0 && html`<ul>${card.children.map(item)}</ul>`}
    </li>`;
  };
  return html`<div class=${`map ${listed ? "listed" : ""}`} ref=${box} onKeyDown=${moveFocus} style=${{ height: listed ? "" : `${placed.height}px` }}>
    ${!listed && html`<${Edges} ...${placed} step=${step} />`}
    <ul aria-label=${t("Map")}>${components.flat().map(item)}</ul>
  </div>`;
};
