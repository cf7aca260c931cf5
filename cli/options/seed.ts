import type { Scenario } from "../../scenarios/engine/scenario.ts";
import type { SeedRange } from "../formats/run-types.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";

const expected =
  "an integer from 0 to 9007199254740991, in decimal or as 0x…, or a commit hash of 40 or 64 hexadecimal digits";

/**
 * Parses a seed. A commit hash is reduced modulo 2^53, so that a CI pipeline can seed its runs with
 * the commit under test.
 *
 * @param from the source of the value for error messages, such as "--seed"
 */
export function parseSeed(text: string, from: string): number {
  const trimmed = text.trim();
  if (/^([0-9a-f]{40}|[0-9a-f]{64})$/i.test(trimmed)) {
    return Number(BigInt(`0x${trimmed}`) % 2n ** 53n);
  }
  const isNumber = /^\d+$/.test(trimmed) || /^0x[0-9a-f]+$/i.test(trimmed);
  const seed = isNumber ? Number(trimmed) : Number.NaN;
  if (!Number.isSafeInteger(seed)) {
    throw new UsageError(`${from} is "${text}": expected ${expected}`);
  }
  return seed;
}

export interface ChosenSeed {
  readonly seed: number;
  readonly seedFrom: "given" | "drawn" | "QUORATE_SEED";
}

export const seedHelp =
  "the random seed: a number or a commit hash; default a scenario file's seed, else $QUORATE_SEED, else random";

/** Returns the seed from the command line, the scenario file or the environment, else a random one. */
export function chooseSeed(io: Io, seedFlag: string | undefined, fileSeed?: number): ChosenSeed {
  if (seedFlag !== undefined) return { seed: parseSeed(seedFlag, "--seed"), seedFrom: "given" };
  if (fileSeed !== undefined) return { seed: fileSeed, seedFrom: "given" };
  const { QUORATE_SEED: text } = io.environment;
  if (text === undefined || text === "") return { seed: io.drawSeed(), seedFrom: "drawn" };
  return { seed: parseSeed(text, "QUORATE_SEED"), seedFrom: "QUORATE_SEED" };
}

/** Chooses the seed of a command that makes one run, and so does not use a file's `seeds`. */
export function chooseRunSeed(io: Io, seedFlag: string | undefined, scenario?: Scenario) {
  const chosen = chooseSeed(io, seedFlag, scenario?.file?.seed);
  if (chosen.seedFrom === "given" || !scenario?.file?.hasSeeds) return chosen;
  const { first, count } = scenario.seeds;
  io.err.write(
    `quorate: note: ${printable(scenario.name)}: this run uses one seed; for the file's seeds, add --seeds ${first}..${first + count - 1}\n`,
  );
  return chosen;
}

/**
 * The maximum number of seeds in a range, which is about a day's work for many machines. The
 * results of all seeds must fit in memory.
 */
const maxSeeds = 10_000_000;

/** Parses an inclusive range such as "1..1000", or a count of seeds that start at 1. */
export function parseSeedRange(text: string): SeedRange {
  const isCount = /^0*[1-9]\d{0,14}$/.test(text);
  const ends = /^([^.]+)\.\.([^.]+)$/.exec(isCount ? `1..${text}` : text);
  if (ends === null) {
    throw new UsageError(
      `invalid --seeds "${text}": expected a number of seeds such as 20, or a range such as 1..1000`,
    );
  }
  const first = parseSeed(ends[1]!, "the first seed of --seeds");
  const last = parseSeed(ends[2]!, "the last seed of --seeds");
  if (last < first) {
    throw new UsageError(
      `invalid --seeds "${text}": expected the smaller seed first, as in ${last}..${first}`,
    );
  }
  if (last - first < maxSeeds) return { first, last };
  throw new UsageError(
    `invalid --seeds "${text}": expected at most ${maxSeeds} seeds at a time, as in ${first}..${first + maxSeeds - 1}`,
  );
}
