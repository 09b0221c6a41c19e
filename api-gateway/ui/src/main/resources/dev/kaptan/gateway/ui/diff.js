/** Above this number, all lines between the common prefix and suffix count as changed. */
const MAX_COMPARISONS = 4_000_000;
const CONTEXT_LINES = 3;

const withSign = (sign, lines) => lines.map(text => ({ sign, text }));

/** Computes the length of the longest common subsequence for every pair of suffixes. */
const lcsLengths = (a, b) => {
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

const diffLines = (a, b) => {
  if (a.length * b.length > MAX_COMPARISONS) {
    return [...withSign("-", a), ...withSign("+", b)];
  }
  const common = lcsLengths(a, b);
  const result = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) {
      result.push({ sign: " ", text: a[i++] });
      j++;
    } else if (common(i + 1, j) >= common(i, j + 1)) {
      result.push({ sign: "-", text: a[i++] });
    } else {
      result.push({ sign: "+", text: b[j++] });
    }
  }
  return [...result, ...withSign("-", a.slice(i)), ...withSign("+", b.slice(j))];
};

/** Returns the changed lines of two texts with their context. Null stands for omitted lines. */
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
    ...withSign(" ", a.slice(0, start)),
    ...diffLines(a.slice(start, a.length - end), b.slice(start, b.length - end)),
    ...withSign(" ", a.slice(a.length - end)),
  ];
  const near = index => all.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1).some(({ sign }) => sign !== " ");
  const shown = all.map((line, index) => (near(index) ? line : null));
  return shown.filter((line, index) => line || (index > 0 && shown[index - 1]));
};
