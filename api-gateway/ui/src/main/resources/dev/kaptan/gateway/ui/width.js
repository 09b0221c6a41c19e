// How many columns of a terminal a character takes, as programs on Linux count them with wcwidth().

/** Unicode's East_Asian_Width W and F; browsers know no such property, but that of emoji. */
const WIDE =
  /^[\u1100-\u115f\u2329\u232a\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{16fe0}-\u{18dff}\u{1aff0}-\u{1b2ff}\u{1f200}-\u{1f265}\u{20000}-\u{3fffd}]|^(?![\u{1f1e6}-\u{1f1ff}])\p{Emoji_Presentation}/u;

/** Marks on the character before them. */
const MARK = /^[\p{Mn}\p{Me}\u1160-\u11ff\u200c\u200d]/u;

/** Would change the order of the characters around them, or shows nothing. */
const UNSEEN = /^(?!\u00ad)[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;

/** 0 for a mark, -1 for what has no place on a screen. */
export const widthOf = char => (MARK.test(char) ? 0 : UNSEEN.test(char) ? -1 : WIDE.test(char) ? 2 : 1);
