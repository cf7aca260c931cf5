import { readFileSync } from "node:fs";

/**
 * A row of a stored table. It has one character per seed, starting at seed 1, and "1" means that
 * the check failed.
 */
export interface StoredCatches {
  readonly caughtBy: string;
  readonly catches: string;
}

/** Reads the stored output of `npm run hunts`, keyed by bug. */
export const storedCatches = (file: string): ReadonlyMap<string, StoredCatches> =>
  new Map(
    readFileSync(new URL(`../../test/golden/${file}`, import.meta.url), "utf8")
      .trim()
      .split("\n")
      .slice(1)
      .map((line) => line.split("\t"))
      .map(([bug = "", caughtBy = "", , catches = ""]) => [bug, { caughtBy, catches }]),
  );
