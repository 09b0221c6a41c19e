// What a terminal shows: lines of cells, a cursor, and the lines that have left at the top.
import { PLAIN } from "./pen.js";

/** Lines that can be scrolled back to; up to half as many more are kept. */
export const MOST_PAST = 2000;

/** A program could put marks on one character without end. */
const MOST_IN_CELL = 12;

const TAB = 8;
const WIDEST = 1000;

/** In the second cell of a wide character. */
export const REST = null;

/** Cells after the last one that was written are blank and plain: most lines are short. */
const extend = ({ cells, pens }, to, pen = PLAIN) => {
  while (cells.length < to) {
    cells.push("");
    pens.push(pen);
  }
};

const lineOf = (columns, pen) => {
  const line = { cells: [], pens: [], continues: false, fresh: true };
  if (pen !== PLAIN) {
    extend(line, columns, pen);
  }
  return line;
};

const cut = ({ cells, pens }, to) => {
  if (cells.length > to) {
    cells.length = to;
    pens.length = to;
  }
};

const MODES = { wraps: true, inserts: false, feeds: false, origin: false, cursor: true, cursorKeys: false, brackets: false };

/**
 * The columns `x` and lines `y` count from 0. After the last column `x` is `columns`: only the next character begins
 * a new line. Lines from `top` to before `bottom` scroll.
 */
export class Screen {
  constructor(columns, rows) {
    this.columns = columns;
    this.rows = rows;
    this.past = [];
    /** How many lines have ever left at the top. */
    this.passed = 0;
    this.reset();
  }

  reset() {
    this.pen = PLAIN;
    this.lines = this.#blanks(this.rows);
    /** The usual screen while a program has the alternate one. */
    this.main = undefined;
    this.tabs = new Set(Array.from({ length: WIDEST / TAB }, (_, index) => index * TAB));
    this.x = 0;
    this.y = 0;
    this.saved = {};
    this.resetModes();
  }

  resetModes() {
    this.modes = { ...MODES };
    this.pen = PLAIN;
    this.top = 0;
    this.bottom = this.rows;
  }

  /** The cell that the cursor is on. */
  get column() {
    return Math.min(this.x, this.columns - 1);
  }

  get alternate() {
    return this.main !== undefined;
  }

  /** What is erased keeps the ground of the pen. */
  get #eraser() {
    const { ground } = this.pen;
    return ground === undefined ? PLAIN : { ground };
  }

  /** Half of a wide character cannot stay. */
  #split({ cells }, x) {
    if (cells[x] === REST) {
      cells[x - 1] = "";
      cells[x] = "";
    }
  }

  #fill(line, from, to) {
    this.#split(line, from);
    this.#split(line, to);
    const eraser = this.#eraser;
    if (to === this.columns) {
      // Lines keep what a narrower window hides, until it is erased.
      cut(line, from);
      line.continues &&= from > 0;
    }
    line.cells.fill("", from, to);
    line.pens.fill(eraser, from, to);
    if (eraser !== PLAIN) {
      extend(line, from);
      extend(line, to, eraser);
    }
    line.fresh = true;
  }

  /** The cursor's line, with room for characters of this many columns. */
  #room(width) {
    if (this.x + width > this.columns && (width > 1 || this.x === this.columns)) {
      if (this.modes.wraps) {
        this.x = 0;
        this.feed();
        this.lines[this.y].continues = true;
      } else {
        this.x = this.columns - width;
      }
    }
    if (this.modes.inserts) {
      this.insertCells(width);
    }
    const line = this.lines[this.y];
    extend(line, this.x);
    line.fresh = true;
    return line;
  }

  /** Writes characters of one column each. */
  print(text) {
    for (let from = 0; from < text.length; ) {
      const inserted = this.modes.inserts ? 1 : this.columns;
      const line = this.#room(1);
      const count = Math.min(text.length - from, this.columns - this.x, inserted);
      this.#split(line, this.x);
      this.#split(line, this.x + count);
      for (const end = from + count; from < end; from++, this.x++) {
        line.cells[this.x] = text[from];
        line.pens[this.x] = this.pen;
      }
      this.#stay();
    }
  }

  /** Only a screen that wraps waits behind the last column for the next character. */
  #stay() {
    if (!this.modes.wraps) {
      this.x = this.column;
    }
  }

  /** Writes one character. */
  put(char, width) {
    const line = this.#room(width);
    this.#split(line, this.x);
    this.#split(line, this.x + width);
    line.cells[this.x] = char;
    line.pens[this.x] = this.pen;
    if (width === 2) {
      line.cells[this.x + 1] = REST;
      line.pens[this.x + 1] = this.pen;
    }
    this.x += width;
    this.#stay();
  }

  /** Puts a mark on the last character. */
  mark(mark) {
    const line = this.lines[this.y];
    const at = this.x - (line.cells[this.x - 1] === REST ? 2 : 1);
    if (line.cells[at] && line.cells[at].length < MOST_IN_CELL) {
      line.cells[at] += mark;
      line.fresh = true;
    }
  }

  /** Moves the cursor to a cell, which counts from the region that scrolls in origin mode. */
  place(x, y) {
    const [first, end] = this.modes.origin ? [this.top, this.bottom] : [0, this.rows];
    this.x = Math.max(0, Math.min(x, this.columns - 1));
    this.y = Math.max(first, Math.min(first + y, end - 1));
  }

  right(count) {
    this.x = Math.max(0, Math.min(this.column + count, this.columns - 1));
  }

  up(count) {
    this.x = this.column;
    this.y = Math.max(this.y - count, this.y >= this.top ? this.top : 0);
  }

  down(count) {
    this.x = this.column;
    this.y = Math.min(this.y + count, (this.y < this.bottom ? this.bottom : this.rows) - 1);
  }

  /** To the next tab stop, or back to the one before. */
  tab(step) {
    do {
      this.right(step);
    } while (this.x > 0 && this.x < this.columns - 1 && !this.tabs.has(this.x));
  }

  /** Line feed. */
  feed() {
    if (this.y === this.bottom - 1) {
      this.scroll(1);
    } else if (this.y < this.rows - 1) {
      this.y++;
    }
  }

  /** Reverse index. */
  feedBack() {
    if (this.y === this.top) {
      this.scrollBack(1, this.top);
    } else if (this.y > 0) {
      this.y--;
    }
  }

  /** Moves the lines of the region up; those that leave the usual screen can be scrolled back to. */
  scroll(count) {
    const gone = this.removeLines(count, this.top);
    if (this.top === 0 && !this.alternate) {
      this.#remember(gone);
    }
  }

  #remember(lines) {
    this.past.push(...lines);
    this.passed += lines.length;
    if (this.past.length > 1.5 * MOST_PAST) {
      // Not for each line, as all that stay are copied.
      this.past = this.past.slice(-MOST_PAST);
    }
  }

  removeLines(count, from) {
    const most = Math.max(0, Math.min(count, this.bottom - from));
    const gone = this.lines.splice(from, most);
    this.lines.splice(this.bottom - most, 0, ...this.#blanks(most));
    return gone;
  }

  scrollBack(count, from) {
    const most = Math.max(0, Math.min(count, this.bottom - from));
    this.lines.splice(this.bottom - most, most);
    this.lines.splice(from, 0, ...this.#blanks(most));
  }

  #blanks(count) {
    const lines = [];
    for (const pen = this.#eraser; lines.length < count; ) {
      lines.push(lineOf(this.columns, pen));
    }
    return lines;
  }

  insertLines(count) {
    if (this.y >= this.top && this.y < this.bottom) {
      this.scrollBack(count, this.y);
      this.x = 0;
    }
  }

  deleteLines(count) {
    if (this.y >= this.top && this.y < this.bottom) {
      this.removeLines(count, this.y);
      this.x = 0;
    }
  }

  insertCells(count) {
    this.#shift(Math.min(count, this.columns - this.column), 0);
  }

  deleteCells(count) {
    this.#shift(0, Math.min(count, this.columns - this.column));
  }

  #shift(added, removed) {
    const line = this.lines[this.y];
    const x = this.column;
    this.#split(line, x);
    this.#split(line, x + removed);
    cut(line, this.columns);
    const eraser = this.#eraser;
    if (x < line.cells.length || eraser !== PLAIN) {
      extend(line, x);
      line.cells.splice(x, removed, ...Array(added).fill(""));
      line.pens.splice(x, removed, ...Array(added).fill(eraser));
      if (eraser !== PLAIN) {
        extend(line, this.columns - removed);
        extend(line, this.columns, eraser);
      }
      cut(line, this.columns);
    }
    line.fresh = true;
  }

  eraseCells(count) {
    this.#fill(this.lines[this.y], this.column, Math.min(this.column + count, this.columns));
  }

  /** 0 from the cursor on, which leaves a full line alone, 1 up to it, 2 the whole line. */
  eraseLine(part) {
    if (part <= 2) {
      this.#fill(this.lines[this.y], part === 0 ? this.x : 0, part === 1 ? this.column + 1 : this.columns);
    }
  }

  /** The same for the screen; 3 forgets the lines that have left it. */
  erase(part) {
    if (part === 3) {
      this.past = [];
      return;
    }
    if (part < 2) {
      this.eraseLine(part);
    }
    const [from, to] = [[this.y + 1, this.rows], [0, this.y], [0, this.rows]][part] ?? [0, 0];
    this.lines.slice(from, to).forEach(line => this.#fill(line, 0, this.columns));
  }

  /** Lines that scroll, from `top` to before `bottom`. */
  setRegion(top, bottom) {
    if (top < bottom - 1 && bottom <= this.rows) {
      this.top = top;
      this.bottom = bottom;
      this.place(0, 0);
    }
  }

  save() {
    const { x, y, pen, modes } = this;
    this.saved[this.alternate] = { x, y, pen, origin: modes.origin };
  }

  restore() {
    const { x, y, pen, origin } = this.saved[this.alternate] ?? { x: 0, y: 0, pen: PLAIN, origin: false };
    this.pen = pen;
    this.modes.origin = origin;
    this.x = Math.min(x, this.columns);
    this.y = Math.min(y, this.rows - 1);
  }

  /** Gives a program a blank screen of its own, or the usual one back. */
  setAlternate(on) {
    if (on && !this.alternate) {
      const { lines, top, bottom } = this;
      this.main = { lines, top, bottom };
      Object.assign(this, { lines: this.#blanks(this.rows), top: 0, bottom: this.rows });
    } else if (!on && this.alternate) {
      Object.assign(this, this.main, { main: undefined });
    }
  }

  resize(columns, rows) {
    const usual = this.main?.lines ?? this.lines;
    const other = this.main && this.lines;
    this.columns = columns;
    this.rows = rows;
    const at = this.alternate ? this.saved.false : this;
    const gone = this.#fit(usual, at?.y ?? 0);
    this.#remember(gone);
    if (at) {
      at.y = Math.min(Math.max(0, at.y - gone.length), rows - 1);
    }
    if (other) {
      this.#fit(other, rows - 1);
      this.y = Math.min(this.y, rows - 1);
    }
    this.x = Math.min(this.x, columns);
    for (const screen of [this, this.main ?? {}]) {
      Object.assign(screen, { top: 0, bottom: rows });
    }
  }

  /** Takes lines away below the cursor first; returns those that it takes at the top. */
  #fit(lines, y) {
    const surplus = Math.max(0, lines.length - this.rows);
    const below = Math.max(0, Math.min(surplus, lines.length - 1 - y));
    lines.length -= below;
    const gone = lines.splice(0, surplus - below);
    while (lines.length < this.rows) {
      lines.push(lineOf(this.columns, PLAIN));
    }
    return gone;
  }
}
