/** The search terms of the site and of `quorate list`. */

export const wordPattern = /[\p{L}\p{N}]+/gu;

export const splitWords = (text: string): string[] => text.match(wordPattern) ?? [];

/** A question such as "why is my table throttled" must not depend on these words. */
const stopWords = new Set(
  `a about an and are at be but by can did do does for from happen happens how i if in is it its me
  my of on or should so something that the there this to too was we what when which who why will with you`.split(
    /\s+/,
  ),
);

/** Removes common endings, so that "throttled" also finds "throttling", and "retries" "retry". */
export function toTerm(word: string): string | null {
  const lower = word.toLowerCase();
  if (stopWords.has(lower)) return null;
  return lower.replace(/(?<=.{3})ie[sd]$/, "y").replace(/(?<=.{3})(ing|ed|es|e|(?<!s)s)$/, "");
}
