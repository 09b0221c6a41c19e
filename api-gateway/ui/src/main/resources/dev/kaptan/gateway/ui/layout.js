// Positions the map's cards in columns: owners, Pods, Services and PersistentVolumeClaims, and routes.
import { rootOf } from "./graph.js";

export const CARD_HEIGHT = 46;
const ROW_HEIGHT = 58;
const MEMBER_HEIGHT = 26;
const COMPONENT_GAP = 14;

/** The number of objects that an expanded card lists. */
export const MAX_MEMBERS = 50;

/** Columns relative to the Pod column. All other kinds are owners and stand to its left. */
const COLUMN_OFFSETS = {
  "core/pods": 0,
  "core/services": 1,
  "core/persistentvolumeclaims": 1,
  "networking.k8s.io/ingresses": 2,
  "gateway.networking.k8s.io/httproutes": 2,
};
const columnOffset = ({ id }) => COLUMN_OFFSETS[id] ?? 0;
const isOwner = ({ id }) => COLUMN_OFFSETS[id] === undefined;

const COLUMNS = Object.keys(COLUMN_OFFSETS);

const byName = (a, b) => a.name.localeCompare(b.name) || a.key.localeCompare(b.key);
const byColumn = (a, b) => COLUMNS.indexOf(a.id) - COLUMNS.indexOf(b.id) || byName(a, b);

/** Groups the cards into connected components, so that edges do not cross unrelated cards. */
export const componentsOf = ({ trees, related, routes }) => {
  const leaders = new Map();
  const leaderOf = card => {
    let leader = rootOf(card);
    while (leaders.has(leader)) {
      leader = leaders.get(leader);
    }
    return leader;
  };
  for (const card of [...related, ...routes]) {
    for (const { to } of card.links) {
      const [one, other] = [leaderOf(card), leaderOf(to)];
      if (one !== other) {
        leaders.set(one, other);
      }
    }
  }
  const components = [...Map.groupBy([...trees, ...related, ...routes], leaderOf).values()];
  return components.map(cards => cards.sort(byColumn)).sort(([a], [b]) => byName(a, b));
};

/** Whether a card is expanded to list its objects. */
export const isOpen = ({ key, objects }, opened) => objects.length > 1 && opened.has(key);

const depthOf = card => (card.parent ? 1 + depthOf(card.parent) : 0);
const ownerDepth = card => (isOwner(card) ? 1 + Math.max(0, ...card.children.map(ownerDepth)) : 0);

/** Assigns each card a `column` and a `top` in pixels. Cards whose key is in `opened` get space for their objects. */
export const layout = (components, opened) => {
  const pods = components.flat().reduce((max, card) => Math.max(max, ownerDepth(card)), 0);
  const places = new Map();
  const place = (card, top) => {
    places.set(card, { column: isOwner(card) ? depthOf(card) : pods + columnOffset(card), top });
    return top + ROW_HEIGHT + (isOpen(card, opened) ? MEMBER_HEIGHT * Math.min(card.objects.length, MAX_MEMBERS + 1) : 0);
  };
  const placeTree = (card, top) => Math.max(place(card, top), card.children.sort(byName).reduce((next, child) => placeTree(child, next), top));
  const placeNearTargets = (cards, top) => {
    // Each card goes as close to its link targets as free space allows.
    const preferredTop = card => Math.max(top, Math.min(...card.links.map(({ to }) => places.get(to)?.top ?? top)));
    const near = cards.map(card => [card.links.length ? preferredTop(card) : top, card]).sort(([a], [b]) => a - b);
    return near.reduce((next, [at, card]) => place(card, Math.max(next, at)), top);
  };
  let top = 0;
  for (const cards of components) {
    const parts = [0, 1, 2].map(column => cards.filter(card => columnOffset(card) === column));
    const ends = [parts[0].reduce((next, card) => placeTree(card, next), top), placeNearTargets(parts[1], top), placeNearTargets(parts[2], top)];
    top = Math.max(...ends) + COMPONENT_GAP;
  }
  const columns = [...places.values()].reduce((max, { column }) => Math.max(max, column + 1), 1);
  return { places, columns, height: top };
};
