/**
 * Runs the history checks of a comparison, and separates what a system guarantees from what merely
 * did not go wrong in this run.
 */

import { toCheckId } from "../../properties/checks/check-aliases.ts";
import { acknowledgedWritesSurvive } from "../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../properties/checks/histories/linearizable.ts";
import { noStaleReads } from "../../properties/checks/histories/no-stale-reads.ts";
import { transactionsSerializable } from "../../properties/checks/histories/transactions-serializable.ts";
import { type HistoryProperty, type Measures, runCheck } from "../../properties/property.ts";
import type { CaseResult } from "../../properties/result.ts";
import type {
  CheckOutcome,
  ComparedCheck,
  ComparedSystem,
} from "../../properties/results/comparison-result.ts";
import { getSettingValues, getSystemDriver } from "../../properties/system-checks.ts";
import { type History, isWeak, isWrite, type Operation } from "../../sim/client/history.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { CaseDetails } from "../engine/runner/run-case.ts";
import { checkLinearizable } from "./consistency.ts";
import { hasWritten } from "./requests.ts";
import type { SharedSetup } from "./shared-world.ts";
import { getComparisonProfile } from "./system-profiles.ts";

export interface ColumnRun {
  readonly world: Pick<SharedSetup, "baseCase" | "assembled"> & {
    /** Set for the run of a global table whose Regions replicate asynchronously. */
    readonly hasAsyncRegions?: boolean;
  };
  readonly defaultChecks: CaseDetails["defaultChecks"] | undefined;
  readonly history: History;
  /** The run's own verdicts on the guarantees that its system declares. */
  readonly result: CaseResult;
  readonly stale: readonly Operation[];
  readonly metrics: Measures;
}

/** If one of these checks holds on one linearizable store, it holds on all (without transactions). */
const impliedByLinearizability = [
  toCheckId("transfers-apply-once"),
  "no-lost-updates",
  toCheckId("total-balance-is-constant"),
];

export function runComparedChecks(run: ColumnRun): Pick<ComparedSystem, "linearizable" | "checks"> {
  const { world, history, stale } = run;
  const load = history.operations.filter(({ phase }) => phase === "load");
  const weakWriteReason = world.hasAsyncRegions
    ? "the last writer wins if Regions write the same item"
    : explainWeakWrites(world.assembled.system, load);
  const notLinearizableReason =
    explainMissingGuarantee(linearizable, run) ??
    weakWriteReason ??
    explainWeakReads(world.assembled.system, load);
  const { hidesCounterValues } = getComparisonProfile(world.assembled.system);
  const linearizability = checkLinearizable(history.operations, stale, hidesCounterValues);
  const hasTransactions = load.some(({ parts }) => parts !== undefined);
  const { baseCase } = world;
  const expectations = baseCase.expect.flatMap(({ property, expected }) =>
    property.kind === "history" && property.name !== linearizable.name
      ? [{ property, expected }]
      : [],
  );
  const explainNoGuarantee = (property: HistoryProperty): string | undefined => {
    const isImplied =
      property.name === noStaleReads.name ||
      (!hasTransactions &&
        impliedByLinearizability.includes(property.name) &&
        expectations.some((each) => each.property === property && each.expected === "holds"));
    return isImplied
      ? notLinearizableReason
      : (explainMissingGuarantee(property, run) ?? weakWriteReason);
  };
  const properties = [
    acknowledgedWritesSurvive,
    ...(hasTransactions ? [transactionsSerializable] : []),
    ...expectations.map(({ property }) => property),
  ];
  const distinct = new Map(properties.map((property) => [property.name, property]));
  return {
    linearizable: { ...linearizability, ...classify(linearizability, notLinearizableReason) },
    checks: (hasWritten(load) ? [...distinct.values()] : []).map((property): ComparedCheck => {
      const { name, label, aspect, statement } = property;
      return {
        name,
        ...(label !== undefined && { label }),
        ...(aspect !== undefined && { aspect }),
        statement,
        ...classify(check(property, run), explainNoGuarantee(property)),
      };
    }),
  };
}

function check(property: HistoryProperty, { history, result }: ColumnRun): CheckOutcome {
  // The system's own version of a check knows how its history records retries and transactions.
  const own = result.properties.find(({ name }) => name === property.name);
  return own !== undefined && own.verdict !== "unknown" ? own : runCheck(property, history);
}

function classify(
  { verdict, reason }: CheckOutcome,
  notGuaranteed: string | undefined,
): CheckOutcome {
  const passed = notGuaranteed === undefined ? "guaranteed" : "not-seen";
  const result = ({ holds: passed, broken: "violated", unknown: "unknown" } as const)[verdict];
  return { verdict, reason, result, ...(notGuaranteed === undefined ? {} : { notGuaranteed }) };
}

/** Returns undefined if the system declares the property and it applied to this run. */
function explainMissingGuarantee({ name }: HistoryProperty, { result, defaultChecks }: ColumnRun) {
  // The result also has the checks that a file merely expects.
  const checked = defaultChecks?.guarantees.map(({ property }) => property) ?? result.properties;
  if (checked.some((each) => each.name === name)) return undefined;
  const skipped = (defaultChecks ?? result.evidence)?.skipped.find((each) => each.name === name);
  return skipped?.reason ?? "the system makes no such promise";
}

/**
 * A system's declared guarantees often apply to weak writes "until a failover". That is no promise,
 * even if this run had no failover.
 */
function explainWeakWrites(system: System, load: readonly Operation[]): string | undefined {
  const { writes } = getSystemDriver(system);
  if (writes === undefined) return undefined;
  const profile = getComparisonProfile(system);
  const { writeLevelSetting = "", resolveWriteLevel, hasSerialConditions } = profile;
  const settings = getSettingValues(system);
  const defaultLevel = resolveWriteLevel?.(settings) ?? settings[writeLevelSetting];
  for (const operation of load.filter(mayWrite)) {
    if (hasSerialConditions && operation.condition !== undefined) continue;
    const level = (isWrite(operation) && operation.consistency) || defaultLevel;
    if (level === undefined || writes[level] !== "weaker") continue;
    const cause = profile.explainWeakWrite?.(level, settings);
    return cause === undefined
      ? `a write at level ${level} can be lost or reordered at these settings`
      : `a write at level ${level} can be lost, because ${cause}`;
  }
  return undefined;
}

function explainWeakReads(system: System, load: readonly Operation[]): string | undefined {
  const { resolveReadLevel, nameRead } = getComparisonProfile(system);
  const settings = getSettingValues(system);
  const { reads } = getSystemDriver(system);
  for (const operation of load) {
    if (!["get", "query", "scan"].includes(operation.kind) || !isWeak(operation)) continue;
    const requested = operation.consistency ?? "strong";
    const level = resolveReadLevel?.(requested, settings) ?? requested;
    if (requested !== "strong" && level === "strong" && reads.strong !== "weaker") continue;
    const read = nameRead?.(level, settings) ?? `a read at level ${level}`;
    return `${read} can be stale at these settings`;
  }
  return undefined;
}
