// How characters of a terminal look: a frozen object with those of `bold`, `dim`, `italic`, `underline`, `inverse`,
// `hidden` and `strike` that hold, and the colours `text` and `ground`, each a number of the palette or "#rrggbb".

export const PLAIN = Object.freeze({});

const ON = { 1: "bold", 2: "dim", 3: "italic", 4: "underline", 7: "inverse", 8: "hidden", 9: "strike", 21: "underline" };
const OFF = { 22: ["bold", "dim"], 23: ["italic"], 24: ["underline"], 27: ["inverse"], 28: ["hidden"], 29: ["strike"], 39: ["text"], 49: ["ground"] };
const COLOURS = { 38: "text", 48: "ground", 58: "line" };

const hex = parts => `#${parts.map(part => Math.min(part || 0, 255).toString(16).padStart(2, "0")).join("")}`;

const palette = number => (number >= 0 && number < 256 ? number : undefined);

/** Of 216 colours, six levels each of red, green and blue, and 24 greys. */
const mixed = number => {
  if (number >= 232) {
    return hex(Array(3).fill(8 + 10 * (number - 232)));
  }
  const level = part => (part ? 55 + 40 * part : 0);
  const cube = number - 16;
  return hex([level(Math.floor(cube / 36)), level(Math.floor(cube / 6) % 6), level(cube % 6)]);
};

/** For CSS; the first 16 colours follow the page's theme and differ for text and ground. */
export const colourOf = (colour, use) =>
  typeof colour !== "number" ? colour : colour < 16 ? `var(--${use}-${colour})` : mixed(colour);

/** Both ways are in use: 38:2::R:G:B, and 38;2;R;G;B, whose parts look like further codes. */
const extended = (parts, codes) => {
  const [kind, ...rest] = parts.length ? parts : codes.splice(0, codes[0] === "5" ? 2 : codes[0] === "2" ? 4 : 1).map(Number);
  return kind === 5 ? palette(rest[0] || 0) : kind === 2 ? hex(rest.slice(-3)) : undefined;
};

const basic = code => {
  const bright = code >= 90 ? 8 : 0;
  const first = bright ? 90 : 30;
  const digit = (code - first) % 10;
  return code >= first && code < first + 18 && digit < 8 ? { [code - first < 10 ? "text" : "ground"]: digit + bright } : {};
};

/** The pen after Select Graphic Rendition (ECMA-48 8.3.117) with these parameters. */
export const changed = (pen, parameters) => {
  if (parameters === "" || parameters === "0") {
    return PLAIN;
  }
  let next = { ...pen };
  const codes = parameters.split(";");
  while (codes.length) {
    const [code, ...parts] = codes.shift().split(":").map(Number);
    if (code === 0) {
      next = {};
    } else if (COLOURS[code]) {
      next[COLOURS[code]] = extended(parts, codes);
    } else if (OFF[code] || (code === 4 && parts[0] === 0)) {
      (OFF[code] ?? OFF[24]).forEach(name => delete next[name]);
    } else if (ON[code]) {
      next[ON[code]] = true;
    } else {
      Object.assign(next, basic(code));
    }
  }
  delete next.line;
  return Object.keys(next).length ? Object.freeze(next) : PLAIN;
};
