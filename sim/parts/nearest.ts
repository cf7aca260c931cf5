import { distance } from "fastest-levenshtein";

/**
 * The valid name that `given` was probably meant to be; undefined when none is close. What stands
 * before a dot may have been left out: "timeout" is near "client.timeout". A piece of a name stands
 * for the shortest that has it: "hot" for "hot-partition", and "leadr-zone" for "leader-zone-outage".
 */
export function nearest(given: string, valid: readonly string[]): string | undefined {
  const folded = given.toLowerCase();
  let best: string | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const name of valid) {
    const whole = name.toLowerCase();
    const last = whole.slice(whole.lastIndexOf(".") + 1);
    const away = Math.min(distance(folded, whole), distance(folded, last));
    if (away < bestDistance && isRelated(folded, whole, away)) [best, bestDistance] = [name, away];
  }
  const tolerated = Math.max(2, Math.floor(given.length / 3));
  return bestDistance <= tolerated ? best : shortestWith(folded, valid);
}

/**
 * Two edits turn almost any short word into another. If half of the letters must change, the names are
 * related only if letters were swapped or left out, as in "rnu" for "run" and "ls" for "list".
 */
const isRelated = (given: string, name: string, edits: number): boolean =>
  2 * edits < given.length || [...given].every((letter) => name.includes(letter));

/** Short pieces must be right, longer ones may have a letter wrong in every four. */
function shortestWith(piece: string, valid: readonly string[]): string | undefined {
  if (piece.length < 3) return undefined;
  const wrong = Math.floor(piece.length / 4);
  const having = valid.filter((name) => {
    const whole = name.toLowerCase();
    return (
      whole.includes(piece) || beginnings(whole).some((part) => distance(piece, part) <= wrong)
    );
  });
  return having.sort((one, other) => one.length - other.length)[0];
}

/** "leader", "leader-zone" and "leader-zone-outage" */
const beginnings = (name: string): readonly string[] =>
  name.split("-").map((_, last, words) => words.slice(0, last + 1).join("-"));

/**
 * Ends a sentence about a name that does not exist: `: did you mean run?`, or, when no name is
 * close, `: expected list, run or replay`.
 */
export function didYouMean(given: string, valid: readonly string[]): string {
  const name = nearest(given, valid);
  return name === undefined ? `: expected ${oneOf(valid)}` : `: did you mean ${name}?`;
}

/** A clause for an error message: `the nearest is "crash"`, or the valid names if none is close. */
export function suggestNearest(given: string, valid: readonly string[]): string {
  const name = nearest(given, valid);
  return name === undefined ? `expected ${oneOf(valid)}` : `the nearest is "${name}"`;
}

/** Follows a list of all valid names: `; the nearest is java`, or nothing if none is close. */
export function nearestSuffix(given: string, valid: readonly string[]): string {
  const name = nearest(given, valid);
  return name === undefined ? "" : `; the nearest is ${name}`;
}

/** "a, b or c"; past eight names only the count is worth saying. */
export function oneOf(names: readonly string[]): string {
  if (names.length === 0) return "nothing: there are none";
  if (names.length > 8) return `one of ${names.length} names, such as ${names[0]}`;
  if (names.length === 1) return names[0]!;
  return `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
}
