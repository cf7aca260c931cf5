/**
 * The rows that describe a case's network partition, throttling, lag and repairs. The terminal, the
 * report and the playground all show them.
 */

import { countText, lengthText } from "../../sim/parts/text/number-text.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { CaseResult } from "../results/run-result.ts";
import type { LagFacts, RepairFacts } from "../results/table-facts.ts";
import { describeAssumedValues } from "./assumed-values.ts";
import { classifyCap, formatTradeOff } from "./cap.ts";
import {
  describeAssumedDelay,
  describeBackfill,
  describeLagSpread,
  isAssumed,
} from "./lag-text.ts";
import { describeBusiestResource, describeReplicaLag } from "./load-text.ts";
import { describeQueryCounts, querySubjects } from "./query-text.ts";
import { describeSide } from "./side-text.ts";
import {
  describeBurst,
  describeHotKey,
  describeNoSplit,
  describeSplits,
  describeThrottling,
  summarizeThrottling,
} from "./throttling-text.ts";
import { listTopologyRows } from "./topology-text.ts";

/** A row with an empty name continues the previous one. */
export type FindingRow = readonly [name: string, text: string];

/** `summaries` has a short form of each text, which is used for entries beyond `maxEntries`. */
type RowGroup = readonly [name: string, texts: readonly string[], summaries?: readonly string[]];

/** The most entries of one kind. The JSON has all of them. */
const [maxEntries, maxSummaries] = [3, 3];

/** @param omitted the names of the rows that the caller shows elsewhere */
export function listFindingRows(
  result: CaseResult,
  omitted: readonly string[] = [],
): readonly FindingRow[] {
  const { facts } = result;
  const [sides, maxSides] = [facts.sides ?? [], 2 * maxEntries];
  const cap = classifyCap(facts);
  const groups: readonly RowGroup[] = [
    ["trade-off", cap ? [formatTradeOff(cap)] : []],
    ...listThrottlingRows(facts),
    ["busiest", describeBusiestResource(facts)],
    ["replica lag", describeReplicaLag(facts)],
    ...listLagRows(result, facts),
    ["replacement", (facts.repairs ?? []).map(describeRepair)],
    ["assumed", describeAssumedValues(facts)],
    ["clients", facts.sdkVersions ?? []],
  ];
  const rows = groups.flatMap(([name, texts, summaries = []]) => {
    if (omitted.includes(name)) return [];
    const named = summaries.slice(maxEntries, maxEntries + maxSummaries);
    const hidden = texts.length - maxEntries - named.length;
    const rest = [...named, ...(hidden > 0 ? [`and ${countText(hidden)} more (see --json)`] : [])];
    return texts
      .slice(0, maxEntries)
      .map(
        (text, index): FindingRow => [
          index === 0 ? name : "",
          [text, ...(index === maxEntries - 1 ? rest : [])].join("; "),
        ],
      );
  });
  return [
    ...listTopologyRows(facts),
    ...sides.slice(0, maxSides).map(describeSide),
    ...(sides.length > maxSides
      ? [["", `and ${countText(sides.length - maxSides)} more (see --json)`] as const]
      : []),
    ...rows,
  ];
}

function listThrottlingRows(facts: CaseFacts): readonly RowGroup[] {
  const { throttling = [], bursts = [], splits = [] } = facts;
  const noSplits = throttling.flatMap(({ noSplit }) => (noSplit ? describeNoSplit(noSplit) : []));
  return [
    ["throttling", throttling.map(describeThrottling), throttling.map(summarizeThrottling)],
    ["burst", bursts.map(describeBurst)],
    ["hot key", throttling.flatMap((each) => describeHotKey(each) ?? [])],
    ["split", splits.length > 0 ? splits.map(describeSplits) : [...new Set(noSplits)]],
  ];
}

function listLagRows(result: CaseResult, facts: CaseFacts): readonly RowGroup[] {
  const { lags = [], queries = [] } = facts;
  const list = (kind: LagFacts["kind"], prefix: (name: string) => string) => {
    const measured = lags
      .filter((lag) => lag.kind === kind && (lag.count > 0 || lag.pending !== undefined))
      .sort((one, other) => other.max - one.max);
    // The lags of one kind have the same settings, so only the first names them.
    const firstAssumed = measured.find((lag) => isAssumed(lag, facts));
    const nameSettings = (lag: LagFacts) =>
      lag === firstAssumed ? `; ${describeAssumedDelay(lag)}` : "";
    const describe = (getText: (lag: LagFacts) => string) =>
      measured.map((lag) => prefix(lag.name ?? "") + getText(lag));
    return [
      describe((lag) => describeLagSpread(lag, result.faults.length > 0) + nameSettings(lag)),
      describe(
        ({ max, pending, isLowerBound }) =>
          `max ${pending || isLowerBound ? "at least " : ""}${lengthText(max)}`,
      ),
    ] as const;
  };
  const backfills = lags.flatMap(({ name, backfill }) =>
    backfill === undefined ? [] : `${name}: ${describeBackfill(backfill)}`,
  );
  return [
    ["GSI lag", ...list("index", (name) => `${name}: `)],
    ...queries
      .filter(({ source, stale }) => source === "index" || stale > 0)
      .map((each): RowGroup => [querySubjects[each.source], [describeQueryCounts(each)]]),
    ["GSI backfill", backfills],
    ["Region lag", ...list("region", (name) => `to ${name}: `)],
    ["stream lag", ...list("stream", () => "")],
  ];
}

function describeRepair(repair: RepairFacts): string {
  const { machine, failedAt, groups, toleranceAfter, completeAfter } = repair;
  const subject = groups === 1 ? "its replica was" : `its ${countText(groups)} replicas were`;
  const state =
    completeAfter === undefined
      ? "still being replaced when the run ended"
      : `replaced after ${lengthText(completeAfter)}`;
  const tolerance =
    toleranceAfter === undefined || toleranceAfter === completeAfter
      ? ""
      : ` (a log replica restored fault tolerance after ${lengthText(toleranceAfter)})`;
  return `${machine} failed at ${lengthText(failedAt)}; ${subject} ${state}${tolerance}`;
}
