/** Tries each cure on the same load with the same seed, and tells what came of it and what it costs. */

import type { RegionalPrices } from "../../properties/bills.ts";
import { monthlyBill, usualPrices } from "../../properties/dynamodb/billing/monthly-bill.ts";
import type { CaseRecording } from "../../properties/result.ts";
import myTable from "../catalog/general/my-table.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { underToldLoad } from "../engine/overrides/workload-overrides.ts";
import { runScenario } from "../engine/run.ts";
import { withQuantities } from "../inputs/workload/table-quantities.ts";
import { type LoadTexts, readTold } from "../inputs/workload/told-load.ts";
import { type Cure, curesFor, type Suffered, savingsFor, type Told } from "./cures.ts";

/** What a load came to with one table. */
export interface Outcome {
  readonly requests: number;
  readonly served: number;
  /** ms that 99 % of callers waited at most, retries included; absent: nobody was served. */
  readonly waited: number | undefined;
  /** $ a month that goes on like it, in the capacity mode of its table; absent: nothing was used. */
  readonly month: number | undefined;
}

/** A possible fix, and the outcome of the workload with it. */
export interface TestedFix extends Outcome {
  readonly what: string;
  /** The flags that the fix sets. */
  readonly flags: LoadTexts;
  /** All workload and capacity flags of the run with the fix. */
  readonly load: LoadTexts;
}

export interface CapacityAdvice<Fix = TestedFix> {
  readonly asItIs: Outcome;
  /** Those that serve more, or as much for less, the best first. */
  readonly cures: readonly Fix[];
  /** Tried as well, and no better. */
  readonly others: readonly Fix[];
}

interface Trial extends Outcome {
  readonly suffered: Suffered;
}

export interface AdviceOptions {
  /** Default: an on-demand table without indexes. */
  readonly table?: Partial<DescribedTable> | undefined;
  /** The workload and capacity flags of `quorate advise`, in camel case: `{ rate: "30/s", wcu: "5" }`. */
  readonly load?: LoadTexts | undefined;
  /** Default: 1. */
  readonly seed?: number;
  /** Default: the prices of us-east-1. */
  readonly prices?: RegionalPrices | undefined;
  /** Called with the description of each fix before it is simulated. */
  readonly onTrial?: ((what: string) => void) | undefined;
}

/** Simulates the workload with a given set of flags. */
export interface TrialRunner {
  /** False for a request log or a preset, whose keys and read consistency a fix cannot change. */
  readonly isDrawn: boolean;
  /** The run without a fix, if it has already been simulated. */
  readonly before?: CaseRecording | undefined;
  run(load: LoadTexts): CaseRecording;
}

/**
 * Simulates a workload on a table, and then again with each fix that could reduce throttling or cost.
 *
 * @throws InputError for an invalid flag, or RangeError for flags that do not fit the table
 */
export function adviseOnCapacity(options: AdviceOptions): CapacityAdvice {
  const { table = {}, seed = 1 } = options;
  return testFixes(options, {
    isDrawn: true,
    run(load) {
      const told = readTold(load);
      const own = myTable.about!(withQuantities(table, told.table));
      const scenario = Object.keys(told.load).length === 0 ? own : underToldLoad(own, told.load);
      const settings = { seed, changes: {}, mode: "fast", record: false, usage: true } as const;
      return runScenario(scenario, settings).recording.cases[0]!;
    },
  });
}

/** Like `adviseOnCapacity`, but the caller runs the simulations. */
export function testFixes(
  options: Omit<AdviceOptions, "seed">,
  { isDrawn, before, run }: TrialRunner,
): CapacityAdvice {
  const { table, load = {}, prices = usualPrices, onTrial } = options;
  const told = toldBy(table, load, isDrawn);
  const first = trialOf(before ?? run(load), told, prices);
  const { suffered, ...asItIs } = first;
  const isWell = first.served === first.requests;
  const cures = isWell ? savingsFor(suffered, told) : curesFor(suffered, told);
  const tried = cures.map((cure): TestedFix => {
    onTrial?.(cure.what);
    const changed = withCure(load, cure);
    const { suffered: _, ...outcome } = trialOf(
      run(changed),
      toldBy(table, changed, isDrawn),
      prices,
    );
    return { what: cure.what, flags: cure.flags, load: changed, ...outcome };
  });
  const helps = (one: Outcome): boolean =>
    one.served > first.served * 1.001 ||
    (one.served >= first.served && (one.month ?? 0) < (first.month ?? 0) * 0.99);
  return {
    asItIs,
    cures: tried.filter(helps).sort(better),
    others: tried.filter((one) => !helps(one)),
  };
}

const better = (one: Outcome, other: Outcome): number =>
  Math.round(1_000 * (other.served / other.requests - one.served / one.requests)) ||
  (one.month ?? 0) - (other.month ?? 0);

function withCure(load: LoadTexts, { flags, without }: Cure): LoadTexts {
  const kept = Object.entries(load).filter(([name]) => !without.includes(name));
  return { ...Object.fromEntries(kept), ...flags };
}

function toldBy(described: AdviceOptions["table"], load: LoadTexts, isDrawn: boolean): Told {
  const bare = { name: "my-table", capacity: { mode: "on-demand" }, indexes: [] } as const;
  const table = withQuantities({ ...bare, ...described }, readTold(load).table);
  return { table, load, isDrawn };
}

function trialOf(
  { result: { measures }, usage }: CaseRecording,
  { table }: Told,
  { list }: RegionalPrices,
): Trial {
  const requests = measures.requests?.value ?? 0;
  const served = Math.round(requests * (measures.requestsServed?.value ?? 0));
  const waits = ["writeLatencyP99", "eventualReadLatencyP99", "strongReadLatencyP99"].flatMap(
    (name) => measures[name]?.value ?? [],
  );
  const bill = usage && monthlyBill(usage, list);
  const way = table.capacity.mode === "provisioned" ? "provisioned" : "onDemand";
  const whole = served === 0 ? 1 : requests / served;
  return {
    requests,
    served,
    waited: waits.length === 0 ? undefined : Math.max(...waits),
    month: bill?.month[way],
    suffered: {
      refused: refusedIn(measures),
      needs: new Map(
        (usage?.busiest ?? []).map(({ of, read, write }) => [
          of,
          { read: read * whole, write: write * whole },
        ]),
      ),
    },
  };
}

const refusedIn = (measures: CaseRecording["result"]["measures"]): Suffered["refused"] =>
  new Map(
    Object.entries(measures).flatMap(([name, { value }]) => {
      const [, reason] = /^refused((?:Table|Index)\w+)$/.exec(name) ?? [];
      return reason === undefined || value === 0 ? [] : [[reason, value] as const];
    }),
  );
