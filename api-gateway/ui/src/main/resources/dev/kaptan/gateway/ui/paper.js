// Draws the screen of a terminal. What programs write becomes text and colours of elements, never markup.
import { colourOf, PLAIN } from "./pen.js";
import { MOST_PAST, REST } from "./screen.js";

/** Milliseconds between two pictures; more where they take long. */
const FRAME = 33;

/** Lines that may leave between two pictures. Where more do, the past is drawn after a rest. */
const FEW = 100;
const REST_AFTER = 300;

/** Elements of the lines that have left the screen. */
const MOST_PARTS = 20_000;

const element = (name, className, text = "") => {
  const made = document.createElement(name);
  made.className = className;
  made.textContent = text;
  return made;
};

/** Fonts for terminals have these; others may be drawn wider or narrower than a cell. */
const fits = char => char < "\u0250" || (char >= "\u2500" && char < "\u25a0");

const LOOKS = ["bold", "dim", "italic", "underline", "strike"];

const partOf = (written, pen, cell) => {
  // Nobody shall copy what cannot be seen.
  const text = pen.hidden ? " ".repeat(written.length) : written;
  if (pen === PLAIN && !cell) {
    return document.createTextNode(text);
  }
  const part = element("span", [cell, ...LOOKS.filter(look => pen[look])].filter(Boolean).join(" "), text);
  const { inverse } = pen;
  const colour = inverse ? (colourOf(pen.ground, "text") ?? "var(--surface)") : colourOf(pen.text, "text");
  const ground = inverse ? (colourOf(pen.text, "text") ?? "var(--text)") : colourOf(pen.ground, "ground");
  // The page's policy allows no style attributes, but it allows this.
  part.style.color = colour ?? "";
  part.style.backgroundColor = ground ?? "";
  return part;
};

/** A node for each run of characters that look the same. */
export const partsOf = ({ cells, pens }) => {
  const parts = [];
  let text = "";
  let from = 0;
  const finish = to => {
    if (text) {
      parts.push(partOf(text, pens[from]));
    }
    text = "";
    from = to;
  };
  for (let x = 0; x < cells.length; x++) {
    const char = cells[x] || " ";
    if (cells[x] === REST) {
      from = x + 1;
    } else if (!fits(char) || cells[x + 1] === REST) {
      finish(x + 1);
      parts.push(partOf(char, pens[x], cells[x + 1] === REST ? "wide" : "cell"));
    } else {
      if (pens[x] !== pens[from]) {
        finish(x);
      }
      text += char;
    }
  }
  finish();
  return parts;
};

const rowOf = line => {
  const row = element("div", "row");
  fill(row, line);
  return row;
};

const fill = (row, line) => {
  row.replaceChildren(...partsOf(line));
  row.toggleAttribute("data-continues", line.continues);
};

/** The selected text, in the lines that the program wrote: the width of the window breaks none. */
export const selectedText = selection => {
  const rows = [...selection.getRangeAt(0).cloneContents().querySelectorAll(".row")];
  const text = rows.map((row, index) => (index && !row.hasAttribute("data-continues") ? "\n" : "") + row.textContent).join("");
  return (rows.length ? text : selection.toString()).replace(/ +$/gm, "");
};

/** Draws a screen in a box. `draw` asks for a new picture; while something in the box is selected, it stands still. */
export const paperOf = (box, screen) => {
  const past = element("div", "past");
  const now = element("div", "now");
  const cursor = element("i", "cursor");
  const rows = [];
  const shown = [];
  let drawnPast = 0;
  let parts = 0;
  let timer = 0;
  let next = 0;
  let resting = 0;
  let followed = true;
  now.append(cursor);
  box.append(past, now);

  const sizeOf = row => row.childNodes.length + 1;

  const dropOldest = () => {
    parts -= sizeOf(past.firstChild);
    past.firstChild.remove();
  };

  /** Appends the lines that have left the screen since the last time, the youngest if there are too many. */
  const drawPast = () => {
    const first = Math.max(drawnPast, screen.passed - Math.min(screen.past.length, MOST_PAST));
    const fresh = [];
    let more = 0;
    for (let number = screen.passed - 1; number >= first && more < MOST_PARTS; number--) {
      fresh.push(rowOf(screen.past.at(number - screen.passed)));
      more += sizeOf(fresh.at(-1));
    }
    drawnPast = screen.passed;
    parts += more;
    past.append(...fresh.reverse());
    while (past.firstChild && (past.childElementCount > Math.min(screen.past.length, MOST_PAST) || parts > MOST_PARTS)) {
      dropOldest();
    }
  };

  const drawNow = () => {
    while (rows.length < screen.rows) {
      rows.push(element("div", "row"));
      now.insertBefore(rows.at(-1), cursor);
    }
    rows.splice(screen.rows).forEach(row => row.remove());
    screen.lines.forEach((line, y) => {
      if (shown[y] !== line || line.fresh) {
        fill(rows[y], line);
        shown[y] = line;
        line.fresh = false;
      }
    });
    shown.length = screen.rows;
    cursor.hidden = !screen.modes.cursor;
    now.style.setProperty("--x", screen.column);
    now.style.setProperty("--y", screen.y);
  };

  const isSelected = () => {
    const selection = getSelection();
    return !selection.isCollapsed && box.contains(selection.anchorNode);
  };

  const picture = () => {
    timer = 0;
    if (isSelected()) {
      return;
    }
    const begun = performance.now();
    clearTimeout(resting);
    if (screen.passed - drawnPast <= FEW) {
      drawPast();
    } else {
      resting = setTimeout(() => {
        drawPast();
        draw();
      }, REST_AFTER);
    }
    past.hidden = screen.alternate;
    drawNow();
    if (followed) {
      box.scrollTop = box.scrollHeight;
    }
    const ended = performance.now();
    next = ended + Math.max(FRAME, 2 * (ended - begun));
  };

  const draw = () => {
    timer ||= setTimeout(picture, Math.max(0, next - performance.now()));
  };

  const resume = () => isSelected() || draw();
  const scrolled = () => {
    followed = box.scrollTop + box.clientHeight > box.scrollHeight - 20;
  };
  document.addEventListener("selectionchange", resume);
  box.addEventListener("scroll", scrolled);

  return {
    draw,
    now,
    isSelected,
    /** Goes back to what the program writes. */
    follow: () => {
      followed = true;
      box.scrollTop = box.scrollHeight;
    },
    end: () => {
      clearTimeout(timer);
      clearTimeout(resting);
      document.removeEventListener("selectionchange", resume);
    },
  };
};
