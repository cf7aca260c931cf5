import type { RegionalPrices } from "../../../properties/bills.ts";
import { usualPrices } from "../../../properties/dynamodb/billing/monthly-bill.ts";
import type { RunOptions } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { formatDuration } from "../../../sim/parts/duration-text.ts";
import type { Io } from "../../io.ts";
import { chosenFaults, type FaultFlags, refuseLateFaults } from "../../options/chosen-faults.ts";
import { parseLength, scenarioAsked } from "../../options/scenario-asked.ts";
import { type SdkFlag, sdkSetting } from "../../options/sdk-flag.ts";
import { type ChosenSeed, chooseSeed, parseSeedRange, type SeedRange } from "../../options/seed.ts";
import { checkChanges, parseChanges } from "../../options/settings.ts";
import { type LoadFlags, tableAndLoad } from "../../options/workload/load-flags.ts";
import { chooseWorkload, type WorkloadInput } from "../../options/workload-input.ts";
import { type Asked, replayCommand } from "../../run-store/replay-command.ts";
import { UsageError } from "../../usage-error.ts";
import { readPrices } from "./price-file.ts";

/** The flags of `quorate run`, as commander hands them over. */
export interface RunFlags extends FaultFlags, LoadFlags, SdkFlag {
  readonly claims?: readonly string[];
  readonly seed?: string;
  readonly seeds?: string;
  readonly set?: readonly string[];
  readonly json?: true;
  readonly out?: string;
  readonly quiet?: true;
  readonly figures?: readonly string[];
  readonly bill?: true;
  readonly advise?: true;
  readonly prices?: string;
  readonly workload?: string;
  readonly scale?: string;
  readonly check?: true;
  readonly checkDeterminism?: true;
  readonly maxEvents?: string;
  readonly pct?: string;
  readonly for?: string;
  readonly mainOnly?: true;
  readonly report: boolean;
  readonly shrink?: boolean;
  readonly traceAll?: true;
  readonly verbose?: true;
  readonly color: boolean;
}

/** A run that was asked for, with every word of it checked. */
export interface RunRequest {
  readonly scenario: Scenario;
  readonly asked: Asked;
  readonly seedFrom: ChosenSeed["seedFrom"];
  readonly seeds: SeedRange | undefined;
  readonly input: WorkloadInput | undefined;
  /** By which a bill is made out; absent: nobody asked for one. */
  readonly prices?: RegionalPrices;
  /** The scenario without what flags change in it, to try others; absent: nobody asked for advice. */
  readonly base?: Scenario;
  readonly flags: RunFlags;
}

/** Throws a UsageError for whatever cannot be; reads the workload, if there is one. */
export function readRequest(io: Io, scenario: Scenario, flags: RunFlags): RunRequest {
  const changes = parseChanges([...sdkSetting(flags), ...(flags.set ?? [])]);
  checkChanges(scenario, changes);
  const seeds = flags.seeds === undefined ? undefined : parseSeedRange(flags.seeds);
  const { seed, seedFrom } =
    seeds === undefined
      ? chooseSeed(io, flags.seed)
      : { seed: seeds.first, seedFrom: "given" as const };
  const maxEvents = flags.maxEvents === undefined ? undefined : parseLimit(flags.maxEvents);
  const pct = flags.pct === undefined ? undefined : parseDepth(flags.pct);
  const scale = parseScale(flags);
  if (flags.out === "") throw new UsageError('--out is "": expected the path of a folder');
  const prices = flags.prices === undefined ? usualPrices : readPrices(io, flags.prices);
  const isBilled = flags.bill === true || flags.advise === true || flags.prices !== undefined;
  if (flags.advise && scenario.about === undefined) {
    throw new UsageError(`${scenario.name} has tables of its own: expected my-table with --advise`);
  }
  const given = tableAndLoad(io, flags);
  const input =
    flags.workload === undefined
      ? undefined
      : chooseWorkload(io, flags.workload, scale, given.load);
  if (input !== undefined) checkChanges(scenario, changes, input.workload);
  const asked: Asked = {
    scenario: scenario.name,
    seed,
    mode: flags.check ? "check" : "fast",
    changes,
    ...(input === undefined ? {} : { workload: input.source }),
    ...given,
    ...chosenFaults(io, flags),
    ...(pct === undefined ? {} : { pct }),
    ...(flags.for === undefined ? {} : { for: formatDuration(parseLength(flags.for)) }),
    ...(flags.mainOnly ? { mainOnly: true } : {}),
    ...(maxEvents === undefined ? {} : { maxEvents }),
  };
  const chosen = scenarioAsked(scenario, asked);
  if (asked.schedule !== undefined) {
    refuseLateFaults(asked.schedule, checkChanges(chosen, changes, input?.workload));
  }
  return {
    scenario: chosen,
    asked,
    seedFrom,
    seeds,
    input,
    ...(isBilled && { prices }),
    ...(flags.advise && { base: scenario }),
    flags,
  };
}

/** What the runner is told; `replay` is what to type to see the same again. */
export function optionsFor(
  { asked, input, prices }: Pick<RunRequest, "asked" | "input" | "prices">,
  seed: number,
  record: boolean,
): { readonly options: RunOptions; readonly replay: string } {
  const { changes, mode, maxEvents } = asked;
  const options: RunOptions = {
    seed,
    changes,
    mode,
    record,
    ...(input === undefined ? {} : { workload: input.workload }),
    ...(maxEvents === undefined ? {} : { maxEvents }),
    ...(prices === undefined ? {} : { usage: true }),
  };
  return { options, replay: replayCommand({ ...asked, seed }) };
}

export function parseLimit(text: string): number {
  const limit = /^\d+$/.test(text) ? Number(text) : 0;
  if (limit >= 1 && Number.isSafeInteger(limit)) return limit;
  throw new UsageError(`--max-events is "${text}": expected a whole number from 1`);
}

export function parseDepth(text: string): number {
  const depth = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (depth >= 1) return depth;
  throw new UsageError(
    `--pct is "${text}": expected the number of priority orders per run, at least 1`,
  );
}

function parseScale({ scale, workload }: RunFlags): number {
  if (scale === undefined) return 1;
  if (workload === undefined) {
    throw new UsageError("--scale stands alone: expected a --workload that it scales");
  }
  const factor = /^\d+(\.\d+)?$/.test(scale) ? Number(scale) : 0;
  if (factor > 0 && Number.isFinite(factor)) return factor;
  throw new UsageError(`--scale is "${scale}": expected a number above 0 such as 2 or 0.5`);
}
