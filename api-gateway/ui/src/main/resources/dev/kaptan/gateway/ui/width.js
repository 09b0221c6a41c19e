// Character widths as wcwidth() counts them. xterm.js knows only Unicode 6, where emoji take one column.

/** East_Asian_Width W and F, which regular expressions cannot query, and emoji. */
const WIDE =
  /^[\u1100-\u115f\u2329\u232a\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{16fe0}-\u{18dff}\u{1aff0}-\u{1b2ff}\u{1f200}-\u{1f265}\u{20000}-\u{3fffd}]|^(?![\u{1f1e6}-\u{1f1ff}])\p{Emoji_Presentation}/u;

/** Combining marks and format characters. */
const ZERO_WIDTH = /^(?!\u00ad)[\p{Mn}\p{Me}\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u1160-\u11ff]/u;

export const wcwidth = codePoint => {
  if (codePoint >= 0x20 && codePoint < 0x7f) {
    return 1;
  }
  const char = String.fromCodePoint(codePoint);
  return ZERO_WIDTH.test(char) ? 0 : WIDE.test(char) ? 2 : 1;
};
