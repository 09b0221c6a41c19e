// What the filters consider a match.

/**
 * Removes the case. The four Turkish forms of "i" count as one letter, because "I" may be the capital of either.
 * @param {string} text
 */
export const fold = text => text.normalize().replace(/[İı]/g, "i").toLowerCase();

/**
 * Returns a test of whether a folded text has all words of a filter.
 * @param {string} filter
 * @returns {(folded: string) => boolean}
 */
export const matcherOf = filter => {
  const words = fold(filter).split(/\s+/).filter(Boolean);
  return folded => words.every(word => folded.includes(word));
};
