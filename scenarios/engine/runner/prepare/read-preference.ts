/**
 * Only the primary can serve a strong read, so the default workload would ignore a read
 * preference. A preference therefore selects the product's own default level instead.
 */

import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import type { AnyCall } from "../../../../sim/client/call.ts";
import type { Driver } from "../../../../sim/client/driver.ts";
import { hasDefaultReads } from "../../../../sim/client/workload/default-reads.ts";
import { isRecorded, type Reads, type Workload } from "../../../../sim/client/workload/workload.ts";
import type { Expectation } from "../../expectation.ts";
import { isOwn } from "../../overrides/own-expectations.ts";
import type { ClientGroup } from "./client-placement.ts";

const checksOfStrongReads = /\bstrong(-reads|[A-Z])|^(queries-are-correct|scans-are-complete)$/;

const examinesOnlyStrongReads = ({ property }: Expectation): boolean =>
  property === linearizable || checksOfStrongReads.test(property.name);

/**
 * A test that is only about strong reads states their level, and this returns its first check. Any
 * other expectation of the user's must see the reads that the preference selects.
 */
export function findStrongReadCheck(expect: readonly Expectation[]) {
  const own = expect.filter(
    (each) => isOwn(each) || (each.isRequired && each.property.name !== "serves-requests"),
  );
  return own.every(examinesOnlyStrongReads) ? expect.find(examinesOnlyStrongReads) : undefined;
}

/** Returns the clients at the level that will run, and the warnings that explain it. */
export function applyReadPreference(
  groups: readonly ClientGroup[],
  driver: Driver,
  expect: readonly Expectation[],
): { readonly clientGroups: readonly ClientGroup[]; readonly readWarnings: readonly string[] } {
  const { readPreference } = driver;
  if (readPreference?.value === undefined) return { clientGroups: groups, readWarnings: [] };
  const { setting, value, primaryLevels, defaultLevel } = readPreference;
  const isOpen = ({ workload }: ClientGroup) =>
    defaultLevel !== undefined && hasDefaultReads(workload);
  const check = findStrongReadCheck(expect)?.property.name;
  const clientGroups = groups.map((group) =>
    isOpen(group) && check === undefined
      ? { ...group, workload: withEventualReads(group.workload) }
      : group,
  );
  const levels = clientGroups.map(({ workload }) => listReadLevels(workload));
  const preference = `${setting}=${value}`;
  const warn = (warning: string) => ({ clientGroups, readWarnings: [warning] });
  if (clientGroups.some((each, at) => each !== groups[at] && levels[at]!.includes("eventual"))) {
    return warn(
      `with ${preference}, reads use ${defaultLevel} and can be stale; choose a read level to override this`,
    );
  }
  if (levels.flat().some((level) => !primaryLevels.includes(level)))
    return { clientGroups, readWarnings: [] };
  if (levels.flat().length === 0)
    return warn(`${preference} has no effect, because no request reads outside a transaction`);
  const cause =
    check !== undefined && groups.some(isOpen)
      ? `${check} needs strongly consistent reads`
      : "all reads are strongly consistent";
  return warn(`${preference} has no effect, because ${cause}, which only the primary serves`);
}

const isPlainRead = (call: AnyCall): call is Extract<AnyCall, { kind: "get" | "query" | "scan" }> =>
  call.kind === "get" || call.kind === "query" || call.kind === "scan";

/** The final reads, and the read of a read-modify-write, stay strong. */
function withEventualReads(workload: Workload): Workload {
  const drawn = isRecorded(workload) ? workload.original : workload;
  const queries = drawn && !isRecorded(drawn) ? drawn.queries : undefined;
  // An index can have a level of its own.
  const includesIndex = queries?.index !== undefined && hasDefaultReads(queries.index);
  if (!isRecorded(workload)) {
    const index = includesIndex && { ...queries.index!, reads: "eventual" };
    return { ...workload, reads: "eventual", ...(index && { queries: { ...queries!, index } }) };
  }
  const { log } = workload.arrivals;
  const calls = log.calls?.map((call) =>
    isPlainRead(call) && (includesIndex || !("index" in call && call.index))
      ? { ...call, consistency: "eventual" }
      : call,
  );
  const arrivals = { ...workload.arrivals, log: calls ? { ...log, calls } : log };
  const original = workload.readBack && drawn && { original: withEventualReads(drawn) };
  return { ...workload, arrivals, reads: "eventual", ...original };
}

/** True if the workload has reads that are strong only because the user chose no level. */
export function usesDefaultReads(workload: Workload): boolean {
  if (!hasDefaultReads(workload)) return false;
  const countStrong = (each: Workload) =>
    listReadLevels(each).filter((it) => it === "strong").length;
  return countStrong(workload) > countStrong(withEventualReads(workload));
}

/** Lists the levels of the workload's reads outside transactions. */
export function listReadLevels(workload: Workload): readonly string[] {
  if (isRecorded(workload)) {
    const { calls, consistencies = [undefined] } = workload.arrivals.log;
    const readBacks = workload.readBack ? expandReads(workload.reads) : [];
    if (calls !== undefined) return [...new Set([...calls.flatMap(listCallLevels), ...readBacks])];
    return [...new Set(consistencies)].flatMap((each) => each ?? expandReads(workload.reads));
  }
  const { mix, reads, queries, scans, incrementsUseReads, optimisticLocking } = workload;
  const locks = optimisticLocking && mix.conditionalPut + mix.conditionalUpdate;
  const levels = [
    mix.get && reads,
    (mix.query || workload.readBack) &&
      (queries?.index ? (queries.index.reads ?? "eventual") : reads),
    mix.scan && (scans?.index ? (scans.index.reads ?? "eventual") : reads),
    mix.conditionalIncrement && (incrementsUseReads ? reads : "strong"),
    (mix.increment || mix.addToSet || mix.move || locks) && "strong",
  ];
  return levels.flatMap((each) => (each ? expandReads(each) : []));
}

function listCallLevels(call: AnyCall): readonly string[] {
  if (isPlainRead(call)) return [call.consistency ?? "strong"];
  if ("readConsistency" in call && call.readConsistency) return [call.readConsistency];
  return ["move", "adds", "change", "lockingRound"].some((key) => key in call) ? ["strong"] : [];
}

const expandReads = (reads: Reads): readonly string[] =>
  typeof reads === "string"
    ? [reads]
    : [...(reads.strong > 0 ? ["strong"] : []), ...(reads.strong < 1 ? ["eventual"] : [])];
