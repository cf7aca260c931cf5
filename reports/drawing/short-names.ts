/** Wide fonts included: a name that loses its end may lose what tells it from others. */
const perLetter = 7;

/**
 * Names as they fit into `width`, by their whole names. Where some are too long, words that all of them
 * have go first; then letters from the middle, and there as few as possible of those that differ.
 */
export function shortNames(names: readonly string[], width: number): ReadonlyMap<string, string> {
  const room = Math.max(Math.floor(width / perLetter), 3);
  const whole = [...new Set(names)];
  const texts = whole.some((name) => isLong(name, room))
    ? cutLetters(dropShared(whole, room), room)
    : whole;
  return new Map(whole.map((name, index) => [name, texts[index] ?? name]));
}

const isLong = (text: string, room: number): boolean => [...text].length > room;

const letter = "[\\p{L}\\p{N}]";
const mark = "[^\\p{L}\\p{N}]";
const word = /[\p{L}\p{N}]{3,}/gu;

/** The longest shared words first, with what stands around them, until there is room enough. */
function dropShared(names: readonly string[], room: number): readonly string[] {
  const long = names.filter((name) => isLong(name, room));
  const words = long.map((name): readonly string[] => name.match(word) ?? []);
  const shared = [...new Set(words[0])]
    .filter((one) => words.every((each) => each.includes(one)))
    .sort((one, other) => other.length - one.length);
  let texts = names;
  for (const one of shared) {
    const found = new RegExp(`${mark}?(?<!${letter})${one}(?!${letter}).?`, "u");
    const shorter = texts.map((text) => (isLong(text, room) ? text.replace(found, "…") : text));
    if (new Set(shorter).size === names.length) texts = shorter;
  }
  return texts;
}

function cutLetters(texts: readonly string[], room: number): readonly string[] {
  const cuts = Array.from({ length: room }, (_, head) =>
    texts.map((text) => cut(text, head, room)),
  );
  const middle = (room - 1) / 2;
  const telling = (head: number): number => new Set(cuts[head]).size;
  const [best = 0] = cuts
    .map((_, head) => head)
    .sort(
      (one, other) =>
        telling(other) - telling(one) || Math.abs(one - middle) - Math.abs(other - middle),
    );
  return cuts[best] ?? texts;
}

/** The first `head` letters, an ellipsis, and as many of the last as there is room for. */
function cut(text: string, head: number, room: number): string {
  const letters = [...text];
  if (letters.length <= room) return text;
  const tail = room - 1 - head;
  return [...letters.slice(0, head), "…", ...letters.slice(letters.length - tail)].join("");
}
