// A three-way merge of YAML in block style, field by field. Values stay text, so only the server ever interprets them.
// Whatever is not a plain mapping, or a list of items with distinct names, counts as one value.

/** @typedef {string | undefined} Field A key with its value, or a list item. Undefined if it is absent. */
/** @typedef {{path: string, mine: Field, theirs: Field}} Conflict */
/** @typedef {{children: Map<string, string>, join: (children: string[]) => string}} Parent */

const KEY = /^("[^"]*"|'[^']*'|[^\s"'{[?&*!|>#-].*?|-\S.*?):(?:\s|$)/;
const PARENT = /^(?:"[^"]*"|'[^']*'|[^\s"'#]+): *(?:#.*)?$/;
const NO_CONTENT = /^\s*(#|$)/;

/** @param {string} text */
const indent = text => text.replace(/(^|\n)(?=[^\n])/g, "$1  ");

/**
 * Splits lines into their outermost fields or items, by key or name. Returns undefined if they are anything else.
 * @param {string[]} lines
 */
const childrenOf = lines => {
  const first = lines.find(line => !NO_CONTENT.test(line)) ?? "";
  const depth = first.search(/\S/);
  const isList = first.startsWith("- ", depth);
  /** @type {string[][]} */
  const blocks = [];
  for (const line of lines.slice(lines.indexOf(first))) {
    const own = line.search(/\S/);
    const isOuter = own >= 0 && own <= depth;
    if (isOuter && NO_CONTENT.test(line)) {
      continue;
    }
    if (!first || (isOuter && own < depth)) {
      return undefined;
    }
    if (isOuter && (isList || !blocks.length || !/^-( |$)/.test(line.slice(depth)))) {
      blocks.push([]);
    }
    blocks.at(-1)?.push(line.slice(depth));
  }
  const keys = blocks.map(block => (isList ? block.map(line => /^[- ] name: (.+)$/.exec(line)).find(Boolean) : KEY.exec(block[0]))?.[1].replace(/^(["'])(.*)\1$/, "$2"));
  const children = new Map(blocks.map((block, index) => [keys[index] ?? "", block.join("\n")]));
  return children.size === blocks.length && !children.has("") ? children : undefined;
};

/**
 * @param {Field} field
 * @returns {Parent | undefined}
 */
const parentOf = (field = "") => {
  const [head, ...rest] = field.split("\n");
  const isItem = head.startsWith("- ");
  const children = isItem ? childrenOf([` ${head.slice(1)}`, ...rest]) : PARENT.test(head) ? childrenOf(rest) : undefined;
  /** @param {string[]} all */
  const join = all => {
    const body = indent(all.join("\n"));
    return isItem ? `-${body.slice(1)}` : all.length ? `${head}\n${body}` : `${head.replace(/ *(#.*)?$/, "")}`;
  };
  return children && { children, join };
};

/**
 * Returns the keys in the order of the side that has changed it, with each other key after its predecessor.
 * @param {string[][]} sides the keys of the base, mine and theirs
 */
const orderOf = ([base, mine, theirs]) => {
  const isReordered = String(mine.filter(key => base.includes(key))) !== String(base.filter(key => mine.includes(key)));
  const [order, other] = isReordered ? [[...mine], theirs] : [[...theirs], mine];
  other.forEach((key, index) => order.includes(key) || order.splice(order.indexOf(other[index - 1]) + 1, 0, key));
  return order;
};

/**
 * @param {Field[]} sides the base, mine and theirs
 * @param {string[]} path
 * @param {(conflict: Conflict) => Field} resolve
 * @returns {Field}
 */
const mergeField = (sides, path, resolve) => {
  const [base, mine, theirs] = sides;
  if (mine === base || mine === theirs) {
    return theirs;
  }
  if (theirs === base) {
    return mine;
  }
  const [original, ours, other] = sides.map(parentOf);
  if (!ours || !other) {
    return resolve({ path: path.join("."), mine, theirs });
  }
  const maps = [original?.children ?? new Map(), ours.children, other.children];
  const merged = orderOf(maps.map(map => [...map.keys()])).map(key => mergeField(maps.map(map => map.get(key)), [...path, key], resolve));
  return other.join(merged.filter(field => field !== undefined));
};

/**
 * Makes a document the value of a key, so that it is a field like any other.
 * @param {string} text
 */
const wrap = text => `document:\n${indent(text.replace(/\r\n/g, "\n").replace(/^((?:#.*\n|\n)*)--- *\n/, "$1").replace(/\n$/, ""))}`;

/** @param {Field} field */
const unwrap = (field = "") => `${field.replace(/^document:\n?/, "").replace(/(^|\n) {2}/g, "$1")}\n`;

/**
 * Applies my changes of `base` to theirs. Where both have changed a field, the result has the `preferred` side.
 * @param {{base: string, mine: string, theirs: string}} documents
 * @param {"mine" | "theirs"} preferred
 */
export const merge = ({ base, mine, theirs }, preferred = "mine") => {
  /** @type {Conflict[]} */
  const conflicts = [];
  const merged = mergeField([base, mine, theirs].map(wrap), [], conflict => {
    conflicts.push(conflict.path ? conflict : { path: "", mine, theirs });
    return conflict[preferred];
  });
  return { text: unwrap(merged), conflicts };
};

/**
 * Sets fields of a document's metadata, and removes those that are undefined. Returns undefined if it has no metadata
 * in block style.
 * @param {string} text
 * @param {Record<string, string | undefined>} fields
 */
export const withMetadata = (text, fields) => {
  const document = parentOf(wrap(text));
  const metadata = parentOf(document?.children.get("metadata"));
  if (!document || !metadata) {
    return undefined;
  }
  for (const [key, value] of Object.entries(fields)) {
    metadata.children.delete(key);
    if (value !== undefined) {
      metadata.children.set(key, `${key}: ${value}`);
    }
  }
  document.children.set("metadata", metadata.join([...metadata.children.values()]));
  return unwrap(document.join([...document.children.values()]));
};

/**
 * Returns a field of a document's metadata as it is written.
 * @param {string} text
 * @param {string} key
 */
export const metadataField = (text, key) =>
  parentOf(parentOf(wrap(text))?.children.get("metadata"))?.children.get(key)?.slice(key.length + 1).trim();
