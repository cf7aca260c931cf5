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
  /** A short description of the fix, such as "on-demand mode". */
  readonly what: string;
  /** The flags that the fix sets. */
  readonly flags: WorkloadFlagValues;
  /** All workload and capacity flags of the run with the fix. */
  readonly load: WorkloadFlagValues;
}

export interface CapacityAdvice<Fix = TestedFix> {
  /** The outcome of the workload without any fix. */
  readonly asItIs: TrialOutcome;
  /** Fixes that serve more requests, or as many at a lower cost. The best is first. */
  readonly cures: readonly Fix[];
  /** Fixes that were tried but brought no improvement. */
  readonly others: readonly Fix[];
}

interface Trial extends TrialOutcome {
  /** The throttling in this run, and the capacity that would have avoided it. */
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
  /**
   * True for a randomly generated workload. False for a request log or a preset, whose keys and
   * read consistency a fix cannot change.
   */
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
      // `about` builds the my-table scenario for the given table.
      const tableScenario = myTable.about!(applyTableOverrides(table, told.table));
      const scenario =
        Object.keys(told.load).length === 0
          ? tableScenario
          : applyWorkloadOverrides(tableScenario, told.load);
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
  const baseline = summarizeTrial(before ?? run(load), told, prices);
  const { suffered, ...asItIs } = baseline;
  const isFullyServed = baseline.served === baseline.requests;
  const cures = isFullyServed ? listCostSavings(suffered, told) : listFixes(suffered, told);
  const tried = cures.map((cure): TestedFix => {
    onTrial?.(cure.what);
    const fixedLoad = applyFix(load, cure);
    const { suffered: _, ...outcome } = summarizeTrial(
      run(fixedLoad),
      createFixContext(table, fixedLoad, isDrawn),
      prices,
    );
    return { what: cure.what, flags: cure.flags, load: fixedLoad, ...outcome };
  });
  // A fix helps if it serves over 0.1% more requests, or at least as many at over 1% less cost.
  const helps = (one: TrialOutcome): boolean =>
    one.served > baseline.served * 1.001 ||
    (one.served >= baseline.served && (one.month ?? 0) < (baseline.month ?? 0) * 0.99);
  return {
    asItIs,
    cures: tried.filter(helps).sort(compareOutcomes),
    others: tried.filter((one) => !helps(one)),
  };
}

/**
 * Sorts by the share of requests served, highest first. If the shares differ by less than 0.05
 * percentage points, the cheaper outcome comes first.
 */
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
  const defaultTable = { name: "my-table", capacity: { mode: "on-demand" }, indexes: [] } as const;
  const table = applyTableOverrides(
    { ...defaultTable, ...described },
    parseWorkloadFlags(load).table,
  );
  return { table, load, isDrawn };
}

function summarizeTrial(
  { result: { measures }, usage }: CaseRecording,
  { table }: FixContext,
  { list }: RegionalPrices,
): Trial {
  const requests = measures.requests?.value ?? 0;
  const served = Math.round(requests * (measures.requestsServed?.value ?? 0));
  const p99Latencies = [
    "writeLatencyP99",
    "eventualReadLatencyP99",
    "strongReadLatencyP99",
  ].flatMap((name) => measures[name]?.value ?? []);
  const bill = usage && monthlyBill(usage, list);
  const billingMode = table.capacity.mode === "provisioned" ? "provisioned" : "onDemand";
  // Usage is scaled up by this factor to estimate the capacity needed to serve every request.
  const demandFactor = served === 0 ? 1 : requests / served;
  return {
    requests,
    served,
    waited: p99Latencies.length === 0 ? undefined : Math.max(...p99Latencies),
    month: bill?.month[billingMode],
    suffered: {
      refused: countThrottlesByReason(measures),
      needs: new Map(
        (usage?.busiest ?? []).map(({ of, read, write }) => [
          of,
          { read: read * demandFactor, write: write * demandFactor },
        ]),
      ),
    },
  };
}

/**
 * Collects the nonzero throttle counts from the metrics named `refusedTable…` and `refusedIndex…`.
 */
const countThrottlesByReason = (
  measures: CaseRecording["result"]["measures"],
): ThrottlingSummary["refused"] =>
  new Map(
    Object.entries(measures).flatMap(([name, { value }]) => {
      const [, reason] = /^refused((?:Table|Index)\w+)$/.exec(name) ?? [];
      return reason === undefined || value === 0 ? [] : [[reason, value] as const];
    }),
  );
