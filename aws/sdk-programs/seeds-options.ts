/** The options of `everySeedPasses` and their validation. */

import { inspect } from "node:util";
import { toMs } from "../../sim/kernel/time.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import type { ProgramFault } from "../calls/call-fault.ts";
import {
  booleanRule,
  type OptionRule,
  parseDurationOption,
  validateOptionValues,
} from "../calls/option-values.ts";
import { readProgramFaults } from "../calls/read-program-faults.ts";
import { loadTables, type TableSource } from "../table-files/table-files.ts";

const faultModes = ["random", "strict", "hard", "none"] as const;

export interface SeedsOptions {
  /** `CreateTable` inputs or paths of template files. The tables exist when the program starts. */
  readonly tables?: readonly TableSource[];
  /**
   * The number of seeds, starting at 1, or a list of seeds. Defaults to 100. The environment variable
   * `QUORATE_SEED` overrides it with a single seed.
   */
  readonly seeds?: number | readonly number[];
  /**
   * The faults to inject. With "random" (the default), calls are lost, delayed, throttled or left
   * partly unprocessed, results are reordered, processes crash and pause, and replicas lag, depending on the seed. "strict"
   * adds behavior that is allowed but very rare, such as short pages, and gives each Region its own tables. With "hard", the Region's
   * machines also crash, so calls may fail after all retries. "none" disables faults, and a list
   * applies the same faults to every seed.
   */
  readonly faults?: (typeof faultModes)[number] | readonly ProgramFault[];
  /** The lag of replicas and indexes on every seed, such as "500ms". By default, it varies. */
  readonly lag?: string;
  /** Makes all reads strongly consistent, updates indexes synchronously and disables throttling. */
  readonly calm?: boolean;
  /** The maximum simulated time of one run, apart from injected pauses. Defaults to "1h". */
  readonly atMost?: string;
  /** The path of the failure page, or false for none. Defaults to a file in `quorate-failures/`. */
  readonly page?: string | false;
  /** Suppresses the summary and the list of what was not tested. */
  readonly quiet?: boolean;
  /**
   * After a pass, tries a short page or a canceled transaction on up to five calls. This is on by
   * default, except with `quiet`, with `faults` of "none" or a list, and under AVA.
   */
  readonly probes?: boolean;
}

/** An assertion of AVA fails its test even if the error is caught, so a probe could change the verdict. */
const isUnderAva = (): boolean => /[\\/]ava[\\/]lib[\\/]worker[\\/]/.test(process.argv[1] ?? "");

const isSeed = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;
const duration: OptionRule = ['a duration such as "500ms"', (value) => typeof value === "string"];

const rules: Readonly<Record<keyof SeedsOptions, OptionRule>> = {
  tables: ["a list of CreateTable inputs or file paths", Array.isArray],
  seeds: [
    "a number of seeds, or a list of non-negative integers",
    (value) => (Array.isArray(value) ? value.every(isSeed) : isSeed(value)),
  ],
  faults: [
    `${faultModes.join(", ")} or a list of faults`,
    (value) => typeof value === "string" || Array.isArray(value),
  ],
  lag: duration,
  calm: booleanRule,
  atMost: duration,
  page: [
    "a path or false",
    (value) => value === false || (typeof value === "string" && value !== ""),
  ],
  quiet: booleanRule,
  probes: booleanRule,
};

/** @throws RangeError that names the invalid option */
export function readSeedsOptions(options: SeedsOptions) {
  validateOptionValues("everySeedPasses", options, rules);
  const { tables = [], seeds = 100, faults = "random", lag, atMost = "1h" } = options;
  const { calm = false, page, quiet = false } = options;
  const hasExactFaults = faults === "none" || typeof faults !== "string";
  if (typeof faults === "string" && !faultModes.includes(faults))
    throw new RangeError(`invalid faults "${faults}"${didYouMean(faults, faultModes)}`);
  return {
    tables: loadTables(tables),
    seeds: listSeeds(seeds, process.env.QUORATE_SEED),
    faults: typeof faults === "string" ? faults : readProgramFaults(faults),
    lag: lag === undefined ? undefined : parseDurationOption("lag", lag),
    atMost: toMs(parseDurationOption("atMost", atMost)),
    calm,
    page,
    quiet,
    hasExactFaults,
    runsProbes: options.probes ?? !(quiet || hasExactFaults || isUnderAva()),
  };
}

function listSeeds(seeds: number | readonly number[], override = ""): readonly number[] {
  const chosen =
    typeof seeds === "number" ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
  if (chosen.length === 0) throw new RangeError("expected at least one seed, got none");
  if (override === "") return chosen;
  if (/^\d{1,15}$/.test(override)) return [Number(override)];
  throw new RangeError(`invalid QUORATE_SEED ${inspect(override)}: expected a seed such as 17`);
}
