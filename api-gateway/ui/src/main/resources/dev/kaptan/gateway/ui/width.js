// Character widths as wcwidth() counts them. xterm.js knows only Unicode 6, where emoji take one column.

/** East_Asian_Width W and F, which regular expressions cannot query, and emoji. */
const WIDE =
  /^[\u1100-\u115f\u2329\u232a\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{16fe0}-\u{18dff}\u{1aff0}-\u{1b2ff}\u{1f200}-\u{1f265}\u{20000}-\u{3fffd}]|^(?![\u{1f1e6}-\u{1f1ff}])\p{Emoji_Presentation}/u;

/** Combining marks and format characters. */
const ZERO_WIDTH = /^(?!\u00ad)[\p{Mn}\p{Me}\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u1160-\u11ff]/u;

/** xterm.js would add marks to a cell without limit, and drawing it would freeze the tab. */
const MAX_MARKS_PER_CELL = 12;

let marks = 0;

export const wcwidth = content => {
  // For a repeated character (CSI b), xterm.js passes its cell flags too.
  const codePoint = Math.min(content & 0x1fffff, 0x10ffff);
  const char = codePoint >= 0x7f && String.fromCodePoint(codePoint);
  if (char && ZERO_WIDTH.test(char)) {
    return ++marks > MAX_MARKS_PER_CELL ? 1 : 0;
  }
  marks = 0;
  return char && WIDE.test(char) ? 2 : 1;
};
