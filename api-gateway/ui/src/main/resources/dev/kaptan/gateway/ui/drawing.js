// Draws a map: cards, the lines between them, and the ways of the keyboard.
import { useEffect, useRef, useState } from "preact/hooks";

import { rootOf } from "./graph.js";
import { kindNamed, kinds, objectHref } from "./kinds.js";
import { HEIGHT, isOpen, layout, MOST_PARTS } from "./layout.js";
import { html } from "./markup.js";
import { t } from "./words.js";

const GAP = 44;
const WIDEST = 300;
const NARROWEST = 190;
const INDENT = 14;

const kindOf = ({ id, owner }, served) => (id ? served.get(id) : kindNamed(owner.apiVersion, owner.kind));

const hrefOf = (kind, namespace, name) => kind && objectHref(kind, kind.namespaced ? namespace : "", name);

/** Several Pods are known by what owns them, several claims by what their names have in common. */
const titleOf = card => {
  const { objects, name, parent } = card;
  return objects.length > 1 ? `${objects.length} × ${parent ? rootOf(card).name : name.replace(/-[^-]*$/, "")}` : name;
};

const Card = ({ card, kind, href, current, opened, toggle, style }) => {
  const { objects, name, state, tone, why, links } = card;
  // Those who cannot see the lines read them.
  const others = links.map(({ to }) => titleOf(to)).join(", ");
  const inner = html`<small>${kind?.name ?? card.owner?.kind}</small> <span class=${`state ${tone}`}>${state}</span> <b>${titleOf(card)}</b>
    ${why && html` <span class="why">${why}</span>`}
    ${others && html` <span class="why">${links[0].uses ? t("It is used by {0}.", others) : t("It leads to {0}.", others)}</span>`}`;
  const same = { class: `card ${why ? tone : ""}`, title: why || name, style, "data-card": `${kind?.name ?? card.owner?.kind} ${titleOf(card)}` };
  return objects.length > 1
    ? html`<button ...${same} aria-expanded=${opened} onClick=${toggle}>${inner}</button>`
    : html`<a ...${same} href=${href} aria-current=${current ? "true" : undefined}>${inner}</a>`;
};

const Parts = ({ card, kind, namespace, style }) => {
  const rest = card.objects.length - MOST_PARTS;
  return html`<ul class="parts" style=${style}>
    ${card.objects.slice(0, MOST_PARTS).map(({ metadata: { name } }) => html`<li key=${name}><a data-card href=${hrefOf(kind, namespace, name)}>${name}</a></li>`)}
    ${rest > 0 && html`<li class="quiet">${t("and {0} more", rest)}</li>`}
  </ul>`;
};

const curve = ([x, y], [toX, toY]) => {
  const middle = (x + toX) / 2;
  return `M${x} ${y}C${middle} ${y} ${middle} ${toY} ${toX} ${toY}`;
};

const Lines = ({ places, columns, height, step }) => {
  const at = (card, right) => {
    const { column, top } = places.get(card);
    return [column * step + (right ? step - GAP : 0), top + HEIGHT / 2];
  };
  const lines = [...places.keys()].flatMap(card => [
    ...(card.parent ? [{ d: curve(at(card.parent, true), at(card)) }] : []),
    ...card.links
      .filter(({ to }) => places.has(to))
      .map(({ to, uses, weak }) => (uses ? { d: curve(at(to, true), at(card)), type: "uses" } : { d: curve(at(card), at(to, true)), type: weak ? "weak" : "reaches" })),
  ]);
  return html`<svg width=${columns * step - GAP} height=${height} aria-hidden="true">
    <marker id="arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker>
    ${lines.map(({ d, type }) => html`<path class=${type} d=${d} marker-end=${type && type !== "uses" ? "url(#arrow)" : undefined} />`)}
  </svg>`;
};

const STEPS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

const middleOf = card => {
  const { left, top, width, height } = card.getBoundingClientRect();
  return [left + width / 2, top + height / 2];
};

/** Arrows lead from a card to the nearest one in their direction. */
const move = event => {
  const step = STEPS[event.key];
  const from = event.target.closest("[data-card]");
  if (!step || !from || event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  event.preventDefault();
  const [x, y] = middleOf(from);
  const farOf = card => {
    const [right, down] = [middleOf(card)[0] - x, middleOf(card)[1] - y];
    const ahead = right * step[0] + down * step[1];
    return ahead > 1 ? ahead + 3 * Math.abs(right * step[1] + down * step[0]) : Infinity;
  };
  const cards = [...event.currentTarget.querySelectorAll("[data-card]")].map(card => ({ card, far: farOf(card) }));
  cards.reduce((best, each) => (each.far < best.far ? each : best), { far: Infinity }).card?.focus();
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
 * The cards are a nested list. Its items stand where the layout puts them, or one below the other where
 * the window is narrow or the list is wanted `plain`. `uid` is that of the object whose page it is.
 */
export const Drawing = ({ islands, namespace, uid, plain }) => {
  const served = kinds.use();
  const box = useRef();
  const width = useWidth(box);
  const [opened, open] = useState(new Set());
  const placed = layout(islands, opened);
  const step = Math.max(NARROWEST, Math.min(WIDEST, (width + GAP) / placed.columns));
  const listed = plain || width < 2 * NARROWEST;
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
      ${isOpen(card, opened) && html`<${Parts} card=${card} kind=${kind} namespace=${namespace} style=${styleOf(card, HEIGHT + 4, INDENT)} />`}
      ${card.children.length > 0 && html`<ul>${card.children.map(item)}</ul>`}
    </li>`;
  };
  return html`<div class=${`map ${listed ? "listed" : ""}`} ref=${box} onKeyDown=${move} style=${{ height: listed ? "" : `${placed.height}px` }}>
    ${!listed && html`<${Lines} ...${placed} step=${step} />`}
    <ul aria-label=${t("Map")}>${islands.flat().map(item)}</ul>
  </div>`;
};
