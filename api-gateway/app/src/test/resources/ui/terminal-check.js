(async () => {
  const [{ MOST_PAST, Screen }, { Reader }, { partsOf }, { pasted, sentBy }] = await Promise.all(
    ["screen", "sequences", "paper", "keys"].map(name => import(`/ui/${name}.js`)),
  );
  const faults = [];
  const same = (what, found, expected) => {
    if (JSON.stringify(found) !== JSON.stringify(expected)) {
      faults.push(`${what}: ${JSON.stringify(found)} instead of ${JSON.stringify(expected)}`);
    }
  };
  const open = (...texts) => {
    const answers = [];
    const screen = new Screen(20, 4);
    const reader = new Reader(screen, answer => answers.push(answer), () => ["#1b222c", "#ffffff"]);
    texts.forEach(text => reader.write(text));
    return { screen, reader, answers };
  };
  const rowsOf = screen => screen.lines.map(({ cells }) => cells.map(cell => (cell === null ? "" : cell || " ")).join("").trimEnd());

  const screens = [
    ["lines and a wrap", "one\r\ntwo three four five six", ["one", "two three four five", "six", ""], [3, 2]],
    ["a full line waits for the next character", "12345678901234567890\r\nx", ["12345678901234567890", "x", "", ""], [1, 1]],
    ["the past leaves at the top", "1\r\n2\r\n3\r\n4\r\n5", ["2", "3", "4", "5"], [1, 3]],
    ["wide characters take two columns", "a漢字b😀\x1b[1;3Hx", ["a x字b😀", "", "", ""], [3, 0]],
    ["a wide character does not fit into the last column", "1234567890123456789漢", ["1234567890123456789", "漢", "", ""], [2, 1]],
    ["a name that objects have", "a\x1b__proto__\x07b", ["ab", "", "", ""], [2, 0]],
    ["marks stay on their character", "e\u0301x", ["e\u0301x", "", "", ""], [2, 0]],
    ["what changes the order of characters is left out", "a\u202eb\u2066c", ["abc", "", "", ""], [3, 0]],
    ["regions scroll alone", "1\r\n2\r\n3\r\n4\x1b[2;3r\x1b[3;1H\nx\x1b[r", ["1", "3", "x", "4"], [0, 0]],
    ["reverse line feed at the top", "1\r\n2\x1b[H\x1bM0", ["0", "1", "2", ""], [1, 0]],
    ["lines and characters are inserted and deleted", "abc\r\ndef\x1b[1;2H\x1b[2@\x1b[1L\x1b[2;4H\x1b[P", ["", "a  c", "def", ""], [3, 1]],
    ["erasing", "aaaa\r\nbbbb\r\ncccc\x1b[2;2H\x1b[K\x1b[1J", ["", "", "cccc", ""], [1, 1]],
    ["the alternate screen goes as it came", "sh$ \x1b[?1049h\x1b[Hvi\x1b[?1049lx", ["sh$ x", "", "", ""], [5, 0]],
    ["line drawing", "\x1b(0lqk\x1b(Bq", ["┌─┐q", "", "", ""], [4, 0]],
    ["a character again, but no more than a line of it", "x\x1b[999999999b", ["xxxxxxxxxxxxxxxxxxxx", "x", "", ""], [1, 1]],
    ["titles, links and clipboards are read over", "\x1b]0;title\x07a\x1b]8;;http://x\x1b\\b\x1b]52;c;eA==\x07c\x1bP+q544e\x1b\\d", ["abcd", "", "", ""], [4, 0]],
    ["sequences that nobody knows", "a\x1b[>4;2m\x1b[=1;2uz\x1b[?9999h\x1b[1$}\x1b%Gb", ["azb", "", "", ""], [3, 0]],
  ];
  const saved = open("\x1b[4;1H\x1b7");
  saved.screen.resize(20, 3);
  saved.reader.write("\x1b[?47h");
  saved.screen.resize(19, 3);
  saved.reader.write("\x1b[?47l\rx");
  same("a cursor saved below a smaller window", rowsOf(saved.screen), ["", "", "x"]);

  for (const [what, text, rows, cursor] of screens) {
    for (const parts of [[text], [...text]]) {
      const { screen } = open(...parts);
      same(what, [rowsOf(screen), [screen.x, screen.y]], [rows, cursor]);
    }
  }

  const asked = open("ab\x1b[c\x1b[>c\x1b[5n\x1b[6n\x1b]11;?\x07\x1b[21t\x1b]52;c;?\x07").answers;
  same("answers", asked, ["\x1b[?1;2c", "\x1b[>0;136;0c", "\x1b[0n", "\x1b[1;3R", "\x1b]11;rgb:ffff/ffff/ffff\x07"]);

  const looks = text => partsOf(open(text).screen.lines[0]).map(part => [part.textContent, part.className ?? "", part.style?.color ?? "", part.style?.backgroundColor ?? ""]);
  same("colours", looks("a\x1b[1;31mb\x1b[0;7mc\x1b[0;38;5;196;48;2;1;2;3md\x1b[38:2::0:0:255;49me\x1b[m漢"), [
    ["a", "", "", ""],
    ["b", "bold", "var(--text-1)", ""],
    ["c", "", "var(--surface)", "var(--text)"],
    ["d", "", "rgb(255, 0, 0)", "rgb(1, 2, 3)"],
    ["e", "", "rgb(0, 0, 255)", ""],
    ["漢", "wide", "", ""],
  ]);
  same("hidden text", looks("\x1b[8msecret"), [["      ", "", "", ""]]);
  same("markup", looks("<img src=x>"), [["<img src=x>", "", "", ""]]);

  const { screen, reader } = open("top\r\n1\r\n2\r\n3");
  screen.resize(10, 2);
  same("a smaller window", [rowsOf(screen), screen.past.length, screen.y], [["2", "3"], 2, 1]);
  screen.resize(30, 5);
  reader.write("\r\n4");
  same("a larger window", rowsOf(screen), ["2", "3", "4", "", ""]);

  for (const begin of ["\x1b[", "\x1b]0;", "\x1bP", "\x1b^", "\x1b", "e"]) {
    const endless = open(begin);
    for (let i = 0; i < 200; i++) {
      endless.reader.write((begin === "e" ? "\u0301" : begin === "\x1b" ? " " : "1;").repeat(5000));
    }
    const kept = endless.reader.kept.length + endless.screen.lines[0].cells.join("").length;
    same(`what is kept of an endless ${JSON.stringify(begin)} is short`, kept < 1000, true);
    endless.reader.write("\x18\r\x1b[Kok");
    same(`the end of an endless ${JSON.stringify(begin)}`, rowsOf(endless.screen)[0], "ok");
  }
  const long = open("line\r\n".repeat(50_000)).screen;
  same("the past is bounded", long.past.length <= 1.5 * MOST_PAST, true);

  const key = (name, held = {}, modes = {}) => sentBy({ key: name, code: "", ...held }, modes);
  same("keys", [key("a"), key("c", { ctrlKey: true }), key("ArrowUp"), key("ArrowUp", {}, { cursorKeys: true }), key("ArrowLeft", { ctrlKey: true }), key("F5"), key("Tab", { shiftKey: true })], [
    undefined, "\x03", "\x1b[A", "\x1bOA", "\x1b[1;5D", "\x1b[15~", "\x1b[Z",
  ]);
  same("a Cyrillic keyboard", key("с", { ctrlKey: true, code: "KeyC" }), "\x03");
  same("AltGr types characters", key("@", { ctrlKey: true, altKey: true, getModifierState: () => true }), undefined);
  same("a paste cannot end itself", pasted("a\nb\x1b[201~\nrm", { brackets: true }), "\x1b[200~a\rb[201~\rrm\x1b[201~");
  return faults.join("\n");
})()
