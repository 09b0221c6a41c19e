// Returns the cases in which merge.js is wrong. Each has the base, mine, theirs, the result and the paths of its conflicts.
import("/ui/merge.js").then(({ merge }) => {
  const env = (...items) => `env:\n${items.map(([name, value]) => `- name: ${name}\n  value: ${value}\n`).join("")}`;
  const merged = (...items) => env(...items).replace(/\n(?=.)/g, "\n  ");
  const cases = [
    ["a: 1\nb: 1\n", "a: 2\nb: 1\n", "a: 1\nb: 3\n", "a: 2\nb: 3\n", ""],
    ["a: 1\n", "a: 1\nb: 2\n", "a: 1\nc: 3\n", "a: 1\nb: 2\nc: 3\n", ""],
    ["a: 1\nb: 1\n", "b: 1\n", "a: 1\nb: 2\n", "b: 2\n", ""],
    ["a: 1\nb: 1\n", "b: 1\n", "a: 2\nb: 1\n", "b: 1\n", "a"],
    ["a: 1\n", "a: 1\nm:\n    x: 1\n", "a: 1\nm:\n  y: 2\n", "a: 1\nm:\n  x: 1\n  y: 2\n", ""],
    ["m:\n  x: 1\n", "# note\nm:\n# note\n  x: 2\n", "m:\n  x: 3\n", "m:\n  x: 2\n", "m.x"],
    ["a: 1\ns: |+\n  k: v\n\n  # no comment\n\n", "a: 2\ns: |+\n  k: v\n\n  # no comment\n\n", "a: 1\nb: 1\ns: |+\n  k: v\n\n  # no comment\n\n", "a: 2\nb: 1\ns: |+\n  k: v\n\n  # no comment\n\n", ""],
    ["s: |\n  a: 1\n  b: 1\n", "s: |\n  a: 2\n  b: 1\n", "s: |\n  a: 1\n  b: 2\n", "s: |\n  a: 2\n  b: 1\n", "s"],
    ["args:\n- a\n", "args:\n- a\n- b\n", "args:\n- c\n", "args:\n- a\n- b\n", "args"],
    [env(["A", 1]), env(["A", 2]), env(["B", 1], ["A", 1]), merged(["B", 1], ["A", 2]), ""],
    [env(["A", 1], ["B", 1]), env(["B", 1], ["A", 1]), env(["A", 2], ["B", 1]), merged(["B", 1], ["A", 2]), ""],
    [env(["A", 1]), env(["A", 2]), env(["A", 3]), merged(["A", 2]), "env.A.value"],
    [env(["A", 1], ["A", 2]), env(["A", 3], ["A", 2]), env(["A", 1], ["A", 4]), env(["A", 3], ["A", 2]), "env"],
  ];
  return cases
    .map(([base, mine, theirs, text, paths]) => ({ text, paths, found: merge({ base, mine, theirs }) }))
    .filter(({ text, paths, found }) => found.text !== text || String(found.conflicts.map(({ path }) => path)) !== paths)
    .map(wrong => JSON.stringify(wrong));
})
