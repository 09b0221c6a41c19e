// Reads what programs write to a terminal: text and control sequences, as xterm takes them
// (https://invisible-island.net/xterm/ctlseqs/ctlseqs.html). Nothing that a program says can make it keep more than a few characters.
import { changed } from "./pen.js";
import { widthOf } from "./width.js";

const MOST = 200;
const RUN = /[ -~]+/y;
const PARAMETERS = /[ -?]+/y;
const STRING = /[^\x07\x18\x1a\x1b]+/y;
const PARTS = /^([<-?]?)([\d:;]*)([ -/]*)$/;

/** DEC's line drawing characters, from "`" on. */
const LINES = "◆▒␉␌␍␊°±␤␋┘┐┌└┼⎺⎻─⎼⎽├┤┴┬│≤≥π≠£·";

const drawn = text => text.replace(/[`-~]/g, char => LINES[char.charCodeAt(0) - 96]);

const one = count => count || 1;

/** By number; DEC's own ones with a question mark. */
const MODES = { 4: "inserts", 20: "feeds", "?1": "cursorKeys", "?6": "origin", "?7": "wraps", "?25": "cursor", "?2004": "brackets" };

const setMode = (screen, mode, on) => {
  if (MODES[mode]) {
    screen.modes[MODES[mode]] = on;
  }
  if (mode === "?6") {
    screen.place(0, 0);
  } else if (mode === "?47" || mode === "?1047") {
    screen.setAlternate(on);
  } else if (mode === "?1048") {
    on ? screen.save() : screen.restore();
  } else if (mode === "?1049" && on !== screen.alternate) {
    if (on) {
      screen.save();
    }
    screen.setAlternate(on);
    if (!on) {
      screen.restore();
    }
  }
};

const setModes = (prefix, on) => (screen, numbers) => numbers.forEach(number => setMode(screen, prefix + number, on));

const position = ({ modes, y, top, column }) => `${y + 1 - (modes.origin ? top : 0)};${column + 1}`;

const softReset = screen => {
  screen.resetModes();
  screen.saved = {};
};

/** Control sequences (CSI) by what is before and after their numbers. */
const SEQUENCES = {
  "@": (screen, [count]) => screen.insertCells(one(count)),
  A: (screen, [count]) => screen.up(one(count)),
  B: (screen, [count]) => screen.down(one(count)),
  C: (screen, [count]) => screen.right(one(count)),
  D: (screen, [count]) => screen.right(-one(count)),
  E: (screen, [count]) => {
    screen.down(one(count));
    screen.x = 0;
  },
  F: (screen, [count]) => {
    screen.up(one(count));
    screen.x = 0;
  },
  G: (screen, [column]) => screen.right(one(column) - 1 - screen.column),
  H: (screen, [line, column]) => screen.place(one(column) - 1, one(line) - 1),
  I: (screen, [count]) => repeat(Math.min(one(count), screen.columns), () => screen.tab(1)),
  J: (screen, [part]) => screen.erase(part),
  K: (screen, [part]) => screen.eraseLine(part),
  L: (screen, [count]) => screen.insertLines(one(count)),
  M: (screen, [count]) => screen.deleteLines(one(count)),
  P: (screen, [count]) => screen.deleteCells(one(count)),
  S: (screen, [count]) => screen.scroll(one(count)),
  T: (screen, numbers) => numbers.length === 1 && screen.scrollBack(one(numbers[0]), screen.top),
  X: (screen, [count]) => screen.eraseCells(one(count)),
  Z: (screen, [count]) => repeat(Math.min(one(count), screen.columns), () => screen.tab(-1)),
  c: (screen, numbers, reader) => reader.answer("\x1b[?1;2c"),
  ">c": (screen, numbers, reader) => reader.answer("\x1b[>0;136;0c"),
  d: (screen, [line]) => screen.place(screen.column, one(line) - 1),
  g: (screen, [part]) => (part === 3 ? screen.tabs.clear() : part === 0 && screen.tabs.delete(screen.column)),
  h: setModes("", true),
  "?h": setModes("?", true),
  l: setModes("", false),
  "?l": setModes("?", false),
  m: (screen, numbers, reader, text) => {
    screen.pen = changed(screen.pen, text);
  },
  n: (screen, [what], reader) => (what === 5 ? reader.answer("\x1b[0n") : what === 6 && reader.answer(`\x1b[${position(screen)}R`)),
  "?n": (screen, [what], reader) => what === 6 && reader.answer(`\x1b[?${position(screen)}R`),
  r: (screen, [top, bottom]) => screen.setRegion(one(top) - 1, Math.min(bottom || screen.rows, screen.rows)),
  s: screen => screen.save(),
  u: screen => screen.restore(),
  "!p": softReset,
};
Object.assign(SEQUENCES, { "`": SEQUENCES.G, a: SEQUENCES.C, e: SEQUENCES.B, f: SEQUENCES.H, "?J": SEQUENCES.J, "?K": SEQUENCES.K });

const repeat = (count, step) => {
  for (let i = 0; i < count; i++) {
    step();
  }
};

/** Escape sequences by what follows ESC. */
const ESCAPES = {
  7: (screen, reader) => {
    screen.save();
    reader.savedSets = { ...reader.sets };
  },
  8: (screen, reader) => {
    screen.restore();
    reader.sets = { ...reader.savedSets };
  },
  D: screen => screen.feed(),
  E: screen => {
    screen.x = 0;
    screen.feed();
  },
  H: screen => screen.tabs.add(screen.column),
  M: screen => screen.feedBack(),
  c: (screen, reader) => {
    screen.reset();
    reader.reset();
  },
  "(0": (screen, reader) => reader.choose(0, true),
  "(B": (screen, reader) => reader.choose(0, false),
  ")0": (screen, reader) => reader.choose(1, true),
  ")B": (screen, reader) => reader.choose(1, false),
  "[": (screen, reader) => reader.begin(reader.parameters),
  ...Object.fromEntries(["]", "P", "X", "^", "_"].map(char => [char, (screen, reader) => reader.begin(reader.string, char)])),
};

const CONTROLS = {
  "\b": screen => screen.right(-1),
  "\t": screen => screen.tab(1),
  "\r": screen => {
    screen.x = 0;
  },
  "\x0e": (screen, reader) => {
    reader.sets.used = 1;
  },
  "\x0f": (screen, reader) => {
    reader.sets.used = 0;
  },
  "\x18": (screen, reader) => reader.begin(reader.text),
  "\x1a": (screen, reader) => reader.begin(reader.text),
  "\x1b": (screen, reader) => reader.begin(reader.escape),
};
CONTROLS["\n"] = screen => {
  if (screen.modes.feeds) {
    screen.x = 0;
  }
  screen.feed();
};
CONTROLS["\v"] = CONTROLS["\n"];
CONTROLS["\f"] = CONTROLS["\n"];

/** Carries out on a screen what a program writes. What it is asked goes to `answer`; `colours` are those of text and ground. */
export class Reader {
  constructor(screen, answer, colours = () => ["#000000", "#ffffff"]) {
    this.screen = screen;
    this.answer = answer;
    this.colours = colours;
    this.reset();
  }

  reset() {
    this.sets = { 0: false, 1: false, used: 0 };
    this.savedSets = this.sets;
    this.last = "";
    this.begin(this.text);
  }

  choose(set, lines) {
    this.sets[set] = lines;
  }

  /** A state takes some of a text, and returns where it has stopped. */
  begin(state, kind = "") {
    this.state = state;
    this.kept = kind;
  }

  write(text) {
    for (let at = 0; at < text.length; ) {
      at = this.state(text, at);
    }
  }

  /** What matches here, kept up to a length that no sense needs more of. */
  #keep(pattern, text, at) {
    pattern.lastIndex = at;
    if (!pattern.test(text)) {
      return at;
    }
    if (this.kept.length <= MOST) {
      this.kept += text.slice(at, Math.min(pattern.lastIndex, at + MOST + 1));
    }
    return pattern.lastIndex;
  }

  text(text, at) {
    RUN.lastIndex = at;
    if (RUN.test(text)) {
      const run = text.slice(at, RUN.lastIndex);
      this.last = run.at(-1);
      this.screen.print(this.sets[this.sets.used] ? drawn(run) : run);
      return at + run.length;
    }
    const char = String.fromCodePoint(text.codePointAt(at));
    if (char < " ") {
      CONTROLS[char]?.(this.screen, this);
    } else {
      this.#character(char);
    }
    return at + char.length;
  }

  #character(char) {
    const width = widthOf(char);
    if (width > 0) {
      this.last = char;
      this.screen.put(char, width);
    } else if (width === 0) {
      this.screen.mark(char);
    }
  }

  escape(text, at) {
    const char = text[at];
    if (char < " ") {
      CONTROLS[char]?.(this.screen, this);
    } else if (char < "0") {
      this.kept = (this.kept + char).slice(0, MOST);
    } else {
      const name = this.kept + char;
      this.begin(this.text);
      ESCAPES[name]?.(this.screen, this);
    }
    return at + 1;
  }

  parameters(text, at) {
    const next = this.#keep(PARAMETERS, text, at);
    if (next > at) {
      return next;
    }
    const char = text[at];
    if (char < " ") {
      CONTROLS[char]?.(this.screen, this);
    } else {
      const sequence = this.kept;
      this.begin(this.text);
      if (sequence.length <= MOST) {
        this.#control(sequence, char);
      }
    }
    return at + 1;
  }

  #control(sequence, last) {
    const [, before, text, between] = PARTS.exec(sequence) ?? [];
    const name = before + between + last;
    if (name === "b") {
      this.#again(parseInt(text, 10) || 1);
    } else {
      const numbers = () => text.split(";").map(part => Math.min(parseInt(part, 10) || 0, 9999));
      SEQUENCES[name]?.(this.screen, name === "m" ? [] : numbers(), this, text);
    }
  }

  /** Writes the last character again, but no more than a line of it. */
  #again(count) {
    const width = widthOf(this.last);
    repeat(this.last ? Math.min(count, this.screen.columns) : 0, () => this.screen.put(this.last, width));
  }

  /** Titles, links, clipboards and what else a program may say: a terminal has to read over them. */
  string(text, at) {
    const next = this.#keep(STRING, text, at);
    if (next > at) {
      return next;
    }
    const said = this.kept;
    this.begin(text[at] === "\x1b" ? this.escape : this.text);
    const asked = ["]10;?", "]11;?"].indexOf(said);
    if (asked >= 0) {
      const parts = this.colours()[asked].match(/\w\w/g).map(part => part + part);
      this.answer(`\x1b]${10 + asked};rgb:${parts.join("/")}${text[at] === "\x07" ? "\x07" : "\x1b\\"}`);
    }
    return at + 1;
  }
}
