/**
 * The names that a run's coverage is made of: one word for the sort, then what it was. They name what the
 * protocol did, not lines of code: in `random-faults` new ones still appear after a hundred runs.
 */

type Sort = "move" | "group" | "mark";

export const feature = (sort: Sort, what: string): string => `${sort} ${what}`;

export const markFeature = (mark: string, fault: string): string =>
  feature("mark", `${mark} in ${fault}`);

/** Each once, by the alphabet. */
export const inOrder = (features: readonly string[]): readonly string[] =>
  [...new Set(features)].sort((one, other) => (one < other ? -1 : 1));

/** How many there are of each sort. */
export function featureCounts(features: readonly string[]): {
  readonly moves: number;
  readonly groups: number;
  readonly marks: number;
} {
  const count = (sort: Sort) => features.filter((each) => each.startsWith(`${sort} `)).length;
  return { moves: count("move"), groups: count("group"), marks: count("mark") };
}

/** The marks among them, whatever the faults. */
export const marksOf = (features: readonly string[]): ReadonlySet<string> =>
  new Set(features.flatMap((each) => /^mark (\S+) in /.exec(each)?.[1] ?? []));
