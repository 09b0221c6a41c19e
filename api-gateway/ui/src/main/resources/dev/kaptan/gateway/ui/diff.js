/** Beyond this many comparisons all of the middle counts as changed. */
const MOST = 4_000_000;
const CONTEXT = 3;

const signed = (sign, lines) => lines.map(text => ({ sign, text }));

/** Lengths of the longest common subsequences of all ends of both. */
const lengths = (a, b) => {
  const width = b.length + 1;
  const common = new Uint32Array((a.length + 1) * width);
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i * width + j] =
        a[i] === b[j] ? common[(i + 1) * width + j + 1] + 1 : Math.max(common[(i + 1) * width + j], common[i * width + j + 1]);
    }
  }
  return (i, j) => common[i * width + j];
};

const middle = (a, b) => {
  if (a.length * b.length > MOST) {
    return [...signed("-", a), ...signed("+", b)];
  }
  const common = lengths(a, b);
  const found = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) {
      found.push({ sign: " ", text: a[i++] });
      j++;
    } else if (common(i + 1, j) >= common(i, j + 1)) {
      found.push({ sign: "-", text: a[i++] });
    } else {
      found.push({ sign: "+", text: b[j++] });
    }
  }
  return [...found, ...signed("-", a.slice(i)), ...signed("+", b.slice(j))];
};

/** The changed lines between two texts with a few around them; parts left out are null. */
export const changes = (before, after) => {
  const a = before.split("\n");
  const b = after.split("\n");
  let start = 0;
  while (start < Math.min(a.length, b.length) && a[start] === b[start]) {
    start++;
  }
  let end = 0;
  while (end < Math.min(a.length, b.length) - start && a.at(-1 - end) === b.at(-1 - end)) {
    end++;
  }
  const all = [
    ...signed(" ", a.slice(0, start)),
    ...middle(a.slice(start, a.length - end), b.slice(start, b.length - end)),
    ...signed(" ", a.slice(a.length - end)),
  ];
  const near = index => all.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some(({ sign }) => sign !== " ");
  const shown = all.map((line, index) => (near(index) ? line : null));
  return shown.filter((line, index) => line || (index > 0 && shown[index - 1]));
};
