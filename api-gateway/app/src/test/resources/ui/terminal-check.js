(async () => {
  const { loadTerminal, openTerminal } = await import("/ui/terminal.js");
  await loadTerminal();
  const container = document.body.appendChild(Object.assign(document.createElement("div"), { className: "terminal-box" }));
  const terminal = openTerminal(container, { label: "test", onEscape: () => {} });
  const sent = [];
  terminal.onData(text => sent.push(text));

  const failures = [];
  const check = (name, actual, expected) => {
    if (JSON.stringify(actual) !== JSON.stringify(expected)) {
      failures.push(`${name}: ${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`);
    }
  };
  const write = (...chunks) => Promise.all(chunks.map(chunk => new Promise(resolve => terminal.write(chunk, resolve))));
  const restart = (...chunks) => {
    terminal.reset();
    terminal.resize(20, 4);
    sent.length = 0;
    return write(...chunks);
  };
  const line = row => terminal.buffer.active.getLine(terminal.buffer.active.baseY + row);
  const rows = () => Array.from({ length: terminal.rows }, (_, row) => line(row).translateToString(true).trimEnd());

  // Lets the terminal fit its container once, so that it keeps the sizes set below.
  await new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve, 200))));

  const screens = [
    ["lines and a wrap", "one\r\ntwo three four five six", ["one", "two three four five", "six", ""], [3, 2]],
    ["deferred wrap", "12345678901234567890\r\nx", ["12345678901234567890", "x", "", ""], [1, 1]],
    ["scrolling", "1\r\n2\r\n3\r\n4\r\n5", ["2", "3", "4", "5"], [1, 3]],
    ["wide characters take two columns", "a漢字b😀\x1b[1;3Hx", ["a x字b😀", "", "", ""], [3, 0]],
    ["a wide character does not fit into the last column", "1234567890123456789漢", ["1234567890123456789", "漢", "", ""], [2, 1]],
    ["application commands are ignored", "a\x1b__proto__\x1b\\b", ["ab", "", "", ""], [2, 0]],
    ["combining marks", "e\u0301x", ["e\u0301x", "", "", ""], [2, 0]],
    ["bidirectional controls take no column", "a\u202eb\u2066c", ["a\u202eb\u2066c", "", "", ""], [3, 0]],
    ["scroll regions", "1\r\n2\r\n3\r\n4\x1b[2;3r\x1b[3;1H\nx\x1b[r", ["1", "3", "x", "4"], [0, 0]],
    ["reverse line feed at the top", "1\r\n2\x1b[H\x1bM0", ["0", "1", "2", ""], [1, 0]],
    ["lines and characters are inserted and deleted", "abc\r\ndef\x1b[1;2H\x1b[2@\x1b[1L\x1b[2;4H\x1b[P", ["", "a  c", "def", ""], [3, 1]],
    ["erasing", "aaaa\r\nbbbb\r\ncccc\x1b[2;2H\x1b[K\x1b[1J", ["", "", "cccc", ""], [1, 1]],
    ["the alternate screen", "sh$ \x1b[?1049h\x1b[Hvi\x1b[?1049lx", ["sh$ x", "", "", ""], [5, 0]],
    ["line drawing", "\x1b(0lqk\x1b(Bq", ["┌─┐q", "", "", ""], [4, 0]],
    ["repeating a character", "x\x1b[20b", ["xxxxxxxxxxxxxxxxxxxx", "x", "", ""], [1, 1]],
    ["huge repeat counts are ignored", [..."bILMSTZ"].map(final => `x\x1b[999999999${final}`).join(""), ["xxxxxxx", "", "", ""], [7, 0]],
    ["titles, links and clipboards are ignored", "\x1b]0;title\x07a\x1b]8;;http://x\x1b\\b\x1b]52;c;eA==\x07c\x1bP+q544e\x1b\\d", ["abcd", "", "", ""], [4, 0]],
    ["unknown sequences", "a\x1b[>4;2m\x1b[=1;2uz\x1b[?9999h\x1b[1$}\x1b%Gb", ["azb", "", "", ""], [3, 0]],
  ];
  for (const [name, text, expectedRows, cursor] of screens) {
    for (const chunks of [[text], [...text]]) {
      await restart(...chunks);
      check(name, [rows(), [terminal.buffer.active.cursorX, terminal.buffer.active.cursorY]], [expectedRows, cursor]);
    }
  }

  await restart("\x1b[4;1H\x1b7");
  terminal.resize(20, 3);
  await write("\x1b[?47h");
  terminal.resize(19, 3);
  await write("\x1b[?47l\rx");
  check("a cursor saved below a smaller window", rows(), ["", "", "x"]);

  await restart("ab\x1b[c\x1b[>c\x1b[5n\x1b[6n\x1b]0;title\x07\x1b[21t\x1b]52;c;?\x07\x1bP$qecho\x1b\\");
  check("replies never repeat the program's text", sent, ["\x1b[?1;2c", "\x1b[>0;276;0c", "\x1b[0n", "\x1b[1;3R", "\x1bP0$r\x1b\\"]);

  await restart("a\x1b[1;31mb\x1b[0;7mc\x1b[0;38;5;196;48;2;1;2;3md\x1b[38:2::0:0:255;49me\x1b[0;8mf");
  const attributes = cell => [cell.getFgColor(), cell.getBgColor(), ...["isBold", "isInverse", "isInvisible"].filter(flag => cell[flag]())];
  check("colors", [0, 1, 2, 3, 4, 5].map(column => attributes(line(0).getCell(column))), [
    [-1, -1], [1, -1, "isBold"], [-1, -1, "isInverse"], [196, 0x010203], [0x0000ff, -1], [-1, -1, "isInvisible"],
  ]);

  await restart("top\r\n1\r\n2\r\n3");
  terminal.resize(10, 2);
  check("a smaller window", [rows(), terminal.buffer.active.baseY, terminal.buffer.active.cursorY], [["2", "3"], 2, 1]);
  terminal.resize(30, 5);
  await write("\r\n4");
  check("a larger window", rows(), ["top", "1", "2", "3", "4"]);

  for (const start of ["\x1b[", "\x1b]0;", "\x1bP", "\x1b^", "\x1b", "e"]) {
    const filler = (start === "e" ? "\u0301" : start === "\x1b" ? " " : "1;").repeat(5000);
    await restart(start, ...Array(200).fill(filler), "\x18\r\x1b[Kok");
    await new Promise(requestAnimationFrame);
    const kept = container.querySelector(".live-region").textContent.length + terminal.buffer.active.getLine(0).translateToString().length;
    check(`little is kept of an endless ${JSON.stringify(start)}`, kept < 3000, true);
    check(`recovery from an endless ${JSON.stringify(start)}`, rows()[terminal.buffer.active.cursorY], "ok");
  }
  await restart("line\r\n".repeat(50_000));
  check("the scrollback is bounded", terminal.buffer.active.length, 2004);

  const press = (key, keyCode, modifiers) => {
    sent.length = 0;
    terminal.textarea.dispatchEvent(new KeyboardEvent("keydown", { key, keyCode, cancelable: true, ...modifiers }));
    return sent.join("");
  };
  const ctrl = { ctrlKey: true };
  check("keys", [press("c", 67, ctrl), press("ArrowUp", 38), press("ArrowLeft", 37, ctrl), press("F5", 116), press("Tab", 9, { shiftKey: true })], [
    "\x03", "\x1b[A", "\x1b[1;5D", "\x1b[15~", "\x1b[Z",
  ]);
  check("a Cyrillic keyboard", press("с", 67, ctrl), "\x03");
  check("AltGr types characters", press("@", 81, { modifierAltGraph: true }), "@");
  terminal.selectAll();
  check("the browser copies and pastes", [press("c", 67, ctrl), press("v", 86, ctrl)], ["", ""]);

  await restart("\x1b[?2004h");
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", "a\nb\x1b[201~\nrm");
  terminal.textarea.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  check("a paste cannot end itself", sent, ["\x1b[200~a\rb[201~\rrm\x1b[201~"]);

  try {
    container.innerHTML = "<img src=x>";
    failures.push("the Trusted Types policy accepts markup");
  } catch (error) {
    check("markup", error.name, "TypeError");
  }
  terminal.dispose();
  return failures.join("\n");
})()
