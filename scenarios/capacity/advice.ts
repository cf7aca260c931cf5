/**
 * Reruns a workload with each possible fix and the same seed, and reports the result and cost of
 * each.
 */

import type { RegionalPrices } from "../../properties/bills.ts";
import { defaultPrices, monthlyBill } from "../../properties/dynamodb/billing/monthly-bill.ts";
import type { CaseRecording } from "../../properties/result.ts";
import myTable from "../catalog/general/my-table.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { applyWorkloadOverrides } from "../engine/overrides/workload-overrides.ts";
import { runScenario } from "../engine/run.ts";
import { applyTableOverrides } from "../inputs/workload/table-overrides.ts";
import {
  parseWorkloadFlags,
  type WorkloadFlagValues,
} from "../inputs/workload/workload-flag-parser.ts";
import {
  type FixContext,
  listCostSavings,
  listFixes,
  type ThrottlingFix,
  type ThrottlingSummary,
} from "./fixes.ts";

/** The result of running the workload with one table configuration. */
export interface TrialOutcome {
  readonly requests: number;
  readonly served: number;
  /** The p99 latency in ms, including retries. Undefined if no request was served. */
  readonly waited: number | undefined;
  /**
   * The monthly cost in dollars if the workload continued, in the table's capacity mode. Undefined
   * if there was no usage.
   */
  readonly month: number | undefined;
}

/** A possible fix, and the outcome of the workload with it. */
export interface TestedFix extends TrialOutcome {
  readonly what: string;
  /** The flags that the fix sets. */
  readonly flags: WorkloadFlagValues;
  /** All workload and capacity flags of the run with the fix. */
  readonly load: WorkloadFlagValues;
}

export interface CapacityAdvice<Fix = TestedFix> {
  readonly asItIs: TrialOutcome;
  /** Fixes that serve more requests, or as many at a lower cost. The best is first. */
  readonly cures: readonly Fix[];
  /** Fixes that were tried but brought no improvement. */
  readonly others: readonly Fix[];
}

interface Trial extends TrialOutcome {
  readonly suffered: ThrottlingSummary;
}

export interface AdviceOptions {
  /** Default: an on-demand table without indexes. */
  readonly table?: Partial<DescribedTable> | undefined;
  /** The workload and capacity flags of `quorate advise`, in camel case: `{ rate: "30/s", wcu: "5" }`. */
  readonly load?: WorkloadFlagValues | undefined;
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
  run(load: WorkloadFlagValues): CaseRecording;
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
      const told = parseWorkloadFlags(load);
      const own = myTable.about!(applyTableOverrides(table, told.table));
      const scenario =
        Object.keys(told.load).length === 0 ? own : applyWorkloadOverrides(own, told.load);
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
  const { table, load = {}, prices = defaultPrices, onTrial } = options;
  const told = createFixContext(table, load, isDrawn);
  const first = summarizeTrial(before ?? run(load), told, prices);
  const { suffered, ...asItIs } = first;
  const isWell = first.served === first.requests;
  const cures = isWell ? listCostSavings(suffered, told) : listFixes(suffered, told);
  const tried = cures.map((cure): TestedFix => {
    onTrial?.(cure.what);
    const changed = applyFix(load, cure);
    const { suffered: _, ...outcome } = summarizeTrial(
      run(changed),
      createFixContext(table, changed, isDrawn),
      prices,
    );
    return { what: cure.what, flags: cure.flags, load: changed, ...outcome };
  });
  const helps = (one: TrialOutcome): boolean =>
    one.served > first.served * 1.001 ||
    (one.served >= first.served && (one.month ?? 0) < (first.month ?? 0) * 0.99);
  return {
    asItIs,
    cures: tried.filter(helps).sort(compareOutcomes),
    others: tried.filter((one) => !helps(one)),
  };
}

const compareOutcomes = (one: TrialOutcome, other: TrialOutcome): number =>
  Math.round(1_000 * (other.served / other.requests - one.served / one.requests)) ||
  (one.month ?? 0) - (other.month ?? 0);

function applyFix(load: WorkloadFlagValues, { flags, without }: ThrottlingFix): WorkloadFlagValues {
  const kept = Object.entries(load).filter(([name]) => !without.includes(name));
  return { ...Object.fromEntries(kept), ...flags };
}

function createFixContext(
  described: AdviceOptions["table"],
  load: WorkloadFlagValues,
  isDrawn: boolean,
): FixContext {
  const bare = { name: "my-table", capacity: { mode: "on-demand" }, indexes: [] } as const;
  const table = applyTableOverrides({ ...bare, ...described }, parseWorkloadFlags(load).table);
  return { table, load, isDrawn };
}

function summarizeTrial(
  { result: { measures }, usage }: CaseRecording,
  { table }: FixContext,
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
      refused: countThrottlesByReason(measures),
      needs: new Map(
        (usage?.busiest ?? []).map(({ of, read, write }) => [
          of,
          { read: read * whole, write: write * whole },
        ]),
      ),
    },
  };
}

const countThrottlesByReason = (
  measures: CaseRecording["result"]["measures"],
): ThrottlingSummary["refused"] =>
  new Map(
    Object.entries(measures).flatMap(([name, { value }]) => {
      const [, reason] = /^refused((?:Table|Index)\w+)$/.exec(name) ?? [];
      return reason === undefined || value === 0 ? [] : [[reason, value] as const];
    }),
  );
