// Where the cards of a map stand: owners on the left, then their Pods, what these use, and what reaches them.
import { rootOf } from "./graph.js";

export const HEIGHT = 46;
const ROW = 58;
const PART = 26;
const BETWEEN = 14;

/** Of a card with many objects, these are listed when it is opened. */
export const MOST_PARTS = 50;

/** Columns from that of the Pods on; all other kinds own something and stand on its left. */
const BEHIND_PODS = {
  "core/pods": 0,
  "core/services": 1,
  "core/persistentvolumeclaims": 1,
  "networking.k8s.io/ingresses": 2,
  "gateway.networking.k8s.io/httproutes": 2,
};
const behindPods = ({ id }) => BEHIND_PODS[id] ?? 0;
const isOwner = ({ id }) => BEHIND_PODS[id] === undefined;

const COLUMNS = Object.keys(BEHIND_PODS);

const byName = (a, b) => a.name.localeCompare(b.name) || a.key.localeCompare(b.key);
const byColumn = (a, b) => COLUMNS.indexOf(a.id) - COLUMNS.indexOf(b.id) || byName(a, b);

/** Puts together what is connected, so that lines cross no strangers. */
export const islandsOf = ({ trees, beside, routes }) => {
  const leaders = new Map();
  const leaderOf = card => {
    let leader = rootOf(card);
    while (leaders.has(leader)) {
      leader = leaders.get(leader);
    }
    return leader;
  };
  for (const card of [...beside, ...routes]) {
    for (const { to } of card.links) {
      const [one, other] = [leaderOf(card), leaderOf(to)];
      if (one !== other) {
        leaders.set(one, other);
      }
    }
  }
  const islands = [...Map.groupBy([...trees, ...beside, ...routes], leaderOf).values()];
  return islands.map(cards => cards.sort(byColumn)).sort(([a], [b]) => byName(a, b));
};

/** Whether the objects of a card are listed below it. */
export const isOpen = ({ key, objects }, opened) => objects.length > 1 && opened.has(key);

const depthOf = card => (card.parent ? 1 + depthOf(card.parent) : 0);
const ownersIn = card => (isOwner(card) ? 1 + Math.max(0, ...card.children.map(ownersIn)) : 0);

/**
 * Places for the cards of islands: each with its `column` and its `top` in pixels. Cards whose key is
 * in `opened` have room below them for their objects.
 */
export const layout = (islands, opened) => {
  const pods = islands.flat().reduce((most, card) => Math.max(most, ownersIn(card)), 0);
  const places = new Map();
  const put = (card, top) => {
    places.set(card, { column: isOwner(card) ? depthOf(card) : pods + behindPods(card), top });
    return top + ROW + (isOpen(card, opened) ? PART * Math.min(card.objects.length, MOST_PARTS + 1) : 0);
  };
  const grow = (card, top) => Math.max(put(card, top), card.children.sort(byName).reduce((next, child) => grow(child, next), top));
  const settle = (cards, top) => {
    // As near to what they lead to as there is room.
    const wanted = card => Math.max(top, Math.min(...card.links.map(({ to }) => places.get(to)?.top ?? top)));
    const near = cards.map(card => [card.links.length ? wanted(card) : top, card]).sort(([a], [b]) => a - b);
    return near.reduce((next, [at, card]) => put(card, Math.max(next, at)), top);
  };
  let top = 0;
  for (const cards of islands) {
    const parts = [0, 1, 2].map(column => cards.filter(card => behindPods(card) === column));
    const ends = [parts[0].reduce((next, card) => grow(card, next), top), settle(parts[1], top), settle(parts[2], top)];
    top = Math.max(...ends) + BETWEEN;
  }
  const columns = [...places.values()].reduce((most, { column }) => Math.max(most, column + 1), 1);
  return { places, columns, height: top };
};
