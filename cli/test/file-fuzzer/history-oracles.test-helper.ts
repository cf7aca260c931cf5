/** Oracles that compare one case's result with its history and its file. Each yields complaints. */

import { getBounds } from "../../../properties/metrics/bounds.ts";
import { checkCauses } from "./cause-oracle.test-helper.ts";
import { type FileData, hasRequest, listRegions } from "./file-data.test-helper.ts";
import type { CaseRun } from "./file-run.test-helper.ts";
import {
  type Attempt,
  countDiscardableWrites,
  countItemsMissingWrites,
  countMinDemand,
  countMinThrottledDemand,
  countQueriesMissingItems,
  countQueriesWithOwnItem,
  countStaleReads,
  findLongestStall,
  groupBy,
  hasLostUpdate,
  isServed,
  isThrottled,
  isWrite,
  listRequests,
  precedes,
  selectWorkload,
  showsAvailability,
} from "./recount.test-helper.ts";
import { checkUnservedWords } from "./unserved-oracle.test-helper.ts";

const formatTime = (time: number) => `${(time / 1e6).toFixed(3)} s`;

const toMilliseconds = (text = "") => Number.parseFloat(text) * (text.endsWith("ms") ? 1 : 1e3);

const findFirstFault = ({ faults }: CaseRun) => Math.min(...faults.map(({ from }) => from));

function* checkVerdict(run: CaseRun) {
  const { verdict, reason, notGuaranteed } = run.facts.linearizability ?? {};
  if (verdict === "broken" && notGuaranteed === undefined) yield `guaranteed, but ${reason}`;
  const workload = selectWorkload(run.attempts);
  // A run that served none of its writes, or nothing at all, has not checked them.
  const relevant = workload.some(isWrite) ? workload.filter(isWrite) : workload;
  if (run.verdict === "unknown" && !relevant.some(isServed)) return;
  if (run.verdict === "holds") return;
  const failed = run.properties.find((it) => it.expected === "holds" && it.verdict === run.verdict);
  yield `${run.verdict} ${failed?.name ?? ""}: ${failed?.reason ?? run.sentence}`;
}

function* checkServedCount({ attempts, facts, faults, loadEnds }: CaseRun) {
  const requests = listRequests(attempts);
  const { total = 0, served = 0 } = facts.requests ?? {};
  if (total !== requests.length)
    yield `total: ${total} reported, ${requests.length} in the history`;
  const successes = requests.flatMap((each) => each.find(isServed) ?? []);
  // A clean shutdown can outlast the workload, but it ends by itself.
  const isPermanent = faults.some(({ name, until }) => until >= loadEnds && name !== "restart");
  const late = successes.filter(({ completed }) => isPermanent && completed > loadEnds);
  const rescued = late.filter(({ invoked }) => invoked < loadEnds - 5e6);
  const [min, max] = [successes.length - late.length, successes.length - rescued.length];
  if (served < min || served > max) yield `served: ${served} reported, ${min} to ${max} recounted`;
}

const listServedReads = (attempts: readonly Attempt[]) =>
  selectWorkload(attempts).filter(({ kind, outcome }) => kind === "get" && outcome === "ok");

function* checkStaleReads({ attempts, facts, measures }: CaseRun) {
  const { staleness } = facts;
  const reads = listServedReads(attempts);
  const { min, max } = countStaleReads(attempts, reads);
  const share = measures.staleReads?.value ?? staleness?.share ?? 0;
  const reported = Math.round(share * reads.length);
  if (reported < min) yield `too few stale reads: ${reported} reported, at least ${min} recounted`;
  if (reported > max) yield `too many stale reads: ${reported} reported, at most ${max} recounted`;
  const conflicts = reads.filter(({ siblings }) => siblings).length;
  if ((measures.siblingReads?.value ?? 0) !== conflicts)
    yield `reads with siblings: ${measures.siblingReads?.value} reported, ${conflicts} recounted`;
  const queries = attempts.filter(({ page, range }) => page && range?.index).length;
  const incomplete = Math.round((measures.indexQueriesMissingItems?.value ?? 0) * queries);
  const recounted = countQueriesMissingItems(attempts);
  if (incomplete < recounted)
    yield `too few queries that miss an item: ${incomplete} reported, at least ${recounted} recounted`;
  const counted = facts.queries?.find(({ source }) => source === "index")?.incomplete ?? 0;
  const possible = queries - countQueriesWithOwnItem(attempts);
  if (counted > possible)
    yield `too many queries that miss an item: ${counted} reported, at most ${possible} recounted`;
}

function* checkOutage({ attempts, measures, facts, faults, loadEnds }: CaseRun) {
  const { longestOutage, minorityOutage } = measures;
  const reported = 1e3 * Math.max(longestOutage?.value ?? 0, minorityOutage?.value ?? 0);
  const possible =
    1e3 *
    Math.max(0, ...[longestOutage, minorityOutage].map((it) => (it ? getBounds(it).upper : 0)));
  // One slow attempt counts only toward the upper bound if another was served while it waited.
  const provesOutage = (waiting: readonly Attempt[]): boolean => {
    const [slow, second] = waiting.filter(
      (it) => !isServed(it) || Math.min(it.completed, loadEnds) - it.invoked >= 250e3,
    );
    if (slow === undefined || second !== undefined) return true;
    return !selectWorkload(attempts).some(
      (it) =>
        isServed(it) &&
        isWrite(it) === isWrite(slow) &&
        slow.invoked < it.completed &&
        it.completed < slow.completed,
    );
  };
  // A client's name is its zone followed by a number.
  const zones = groupBy(selectWorkload(attempts), ({ client }) => client.replace(/-\d+$/, ""));
  const meetsPartition = ({ invoked, completed }: Attempt) =>
    faults.some(
      ({ family, from, until }) => family === "cut" && invoked < until && completed >= from,
    );
  const minority = facts.sides?.flatMap((it) =>
    it.position === "minority" ? it.places.names : [],
  );
  // A zone's waits count toward `minorityOutage` while it is cut off, and else toward `longestOutage`.
  const scopes = [...zones].flatMap(([zone, own]) =>
    (minorityOutage && minority?.some((name) => zone === `client-${name}`)
      ? [true, false].map((isCutOff) =>
          own.filter((it) => isServed(it) || meetsPartition(it) === isCutOff),
        )
      : [own]
    ).map((part) => [zone, part] as const),
  );
  for (const [scope, own] of [...scopes, ...(minorityOutage ? [] : [["all", attempts] as const])]) {
    if (possible < findLongestStall(own, loadEnds).length - 1)
      yield `too short: the upper bound of ${formatTime(possible)} omits a wait of ${scope}`;
    const { from, length } = findLongestStall(own, loadEnds, isWrite, provesOutage);
    if (reported < length - 1)
      yield `too short: ${formatTime(reported)} reported, but the writes of ${scope} stalled for ${formatTime(length)} from ${formatTime(from)}`;
  }
  const readStall = findLongestStall(
    attempts,
    loadEnds,
    (each) => !isWrite(each),
    provesOutage,
  ).length;
  const { readOutage } = facts;
  const reportedForReads = Math.max(reported, readOutage ? readOutage.until - readOutage.from : 0);
  // Reads that stall on the minority side appear in that side's row.
  if (readStall > 1.1 * reportedForReads + 1.25e6 && !facts.sides)
    yield `unreported read outage: reads stalled for ${formatTime(readStall)}`;
  const isPrompt = (it: Attempt) => showsAvailability(it) && it.completed - it.invoked < 250e3;
  for (const outage of [facts.outage, facts.minorityOutage, facts.localOutage]) {
    // A rolled-back write looks like a served one in the history.
    if (outage === undefined || outage.hasRolledBackWrites) continue;
    let [streak, troubleEnds] = [0, 0];
    const affected = new Set<string>();
    for (const attempt of selectWorkload(attempts)) {
      // A router throttles without reaching a replica, so also during an outage.
      if (attempt.error === "unsupported" || isThrottled(attempt)) continue;
      if (attempt.completed < outage.from || attempt.invoked > outage.until) continue;
      if (!isPrompt(attempt)) affected.add(attempt.client);
      // The writes of other zones say nothing about these clients.
      if (outage !== facts.outage && !affected.has(attempt.client)) continue;
      if (!isPrompt(attempt)) [streak, troubleEnds] = [0, Math.max(troubleEnds, attempt.completed)];
      else if (isWrite(attempt) && attempt.invoked > troubleEnds) streak += 1;
      if (streak === 60)
        yield `too long: 60 writes in a row got prompt responses until ${formatTime(attempt.invoked)}, during an outage`;
    }
  }
}

/** The most round trips between sites that a write needs in a healthy system, if more than two. */
function countRoundTrips({ system, file }: CaseRun): number {
  // To the coordinator, and the four phases of a lightweight transaction.
  if (system === "cassandra" && hasRequest(file, /-if-/)) return 5;
  // To the Region that the client uses, to the leader, and to a second Region's log.
  return system === "dynamodb" && file.table?.consistency === "strong" ? 3 : 0;
}

function* checkHealthyStart(run: CaseRun) {
  const firstFault = findFirstFault(run);
  const { client, topology } = run.file;
  const roundTrip = topology?.roundTrip ?? (listRegions(run.file).length > 1 ? "70ms" : "1ms");
  if (countRoundTrips(run) * toMilliseconds(roundTrip) > toMilliseconds(client?.timeout)) return;
  const listConcurrentAttempts = (attempt: Attempt) =>
    run.attempts.filter(
      (it) =>
        it.key === attempt.key &&
        it.request !== attempt.request &&
        !precedes(attempt, it) &&
        !precedes(it, attempt),
    );
  // Cassandra reports contention between lightweight transactions as a timeout, unless the client
  // times out first.
  const losesPaxosRound = (attempt: Attempt) =>
    run.system === "cassandra" &&
    (attempt.error === "write-timeout" || attempt.error === "time-out") &&
    attempt.condition !== undefined &&
    listConcurrentAttempts(attempt).length > 0;
  // A row stays locked until a synchronous standby has the commit, so each earlier writer adds a
  // round trip to the attempt's own two.
  const waitsForRowLocks = (attempt: Attempt) =>
    ["postgres", "mysql"].includes(run.system) &&
    attempt.error === "time-out" &&
    isWrite(attempt) &&
    (listConcurrentAttempts(attempt).filter(isWrite).length + 2) * toMilliseconds(roundTrip) >
      (attempt.completed - attempt.invoked) / 1000;
  const isContended = (attempt: Attempt) => losesPaxosRound(attempt) || waitsForRowLocks(attempt);
  const failed = selectWorkload(run.attempts).find(
    (attempt) =>
      attempt.completed < firstFault && !showsAvailability(attempt) && !isContended(attempt),
  );
  if (failed !== undefined)
    yield `${failed.error}: a ${failed.kind} failed at ${formatTime(failed.completed)}, before any fault`;
  const { outage } = run.facts;
  const isContention = run.attempts.some(
    (it) => outage && it.invoked < outage.until && it.completed > outage.from && isContended(it),
  );
  if (outage !== undefined && outage.until < firstFault && !isContention)
    yield `outage: it ended at ${formatTime(outage.until)}, before any fault`;
}

function* checkHeadline({ file, outcome, attempts, facts, loadEnds }: CaseRun) {
  const problems = {
    "unserved requests": listRequests(attempts).some((each) => !each.some(isServed)),
    "stale reads": countStaleReads(attempts, listServedReads(attempts)).min > 0,
    "queries that miss an item": countQueriesMissingItems(attempts) > 0,
    "stalled writes": findLongestStall(attempts, loadEnds).length > 3e6,
    "lost writes": facts.writes.losses.length > 0,
  };
  for (const [problem, exists] of Object.entries(problems))
    if (exists && outcome.tone === "good") yield `good despite ${problem}: ${outcome.label}`;
  if (facts.writes.losses.length === 0 && hasLostUpdate(attempts))
    yield `unreported lost update: ${outcome.label}`;
  const text = `${outcome.label}; ${outcome.detail}`;
  for (const position of ["majority", "minority"]) {
    const sides = facts.sides?.filter((side) => side.position === position) ?? [];
    const isClaimed = new RegExp(`\\d m?s on the ${position} side`).test(text);
    if (isClaimed && sides.length > 0 && sides.every(({ outage }) => outage === undefined))
      yield `the ${position} side had no outage: ${text}`;
  }
  for (const each of facts.throttling ?? []) {
    const { limit, capacity = 0, demand, resource, access, periods = [each] } = each;
    if (capacity >= 1_000 && demand !== undefined && demand < capacity / 20)
      yield `limit not reached: ${limit} is ${capacity}, and the demand was ${demand}`;
    if (demand === undefined || resource.kind === "gsi" || listRegions(file).length > 0) continue;
    const min = Math.min(
      ...periods.map(({ from, until }) =>
        countMinDemand(attempts, access, from, Math.min(until, loadEnds)),
      ),
    );
    if (demand < 0.9 * min && demand < 0.9 * countMinThrottledDemand(attempts, access, loadEnds))
      yield `demand too low: ${demand} reported, at least ${min} recounted`;
  }
}

function* checkIndexContents({ file, attempts, measures, faults }: CaseRun) {
  if (file.workload.filter) return;
  // A fault can keep every item out of an index that starts empty, but the run must then report it.
  if (faults.length > 0 && file.workload.items < 15 && measures.indexQueriesMissingItems?.value)
    return;
  // The other indexes have 10,000 keys, so their queries are rightly empty.
  const queries = attempts.filter(({ page, range }) => page && range?.index === "by-state");
  const puts = attempts.filter(({ kind, outcome }) => kind === "put" && outcome === "ok");
  // The key of a global table's item starts with its Region.
  const items = new Set(puts.map(({ key }) => `${key}`.replace(/^\w+:/, "")));
  const hasItems = file.workload.attributes?.state && items.size > 15;
  if (hasItems && queries.length > 15 && queries.every(({ page }) => page!.items.length === 0))
    yield `empty index: ${queries.length} queries returned nothing`;
}

function* checkFinalReads({ file, attempts, facts }: CaseRun) {
  // A database deletes an expired item without a request.
  const expires = file.table?.ttl ?? file.settings?.timeToLive;
  const reads = attempts.filter(
    ({ phase, kind, outcome, result }) =>
      phase === "audit" && kind === "get" && outcome === "ok" && !(expires && result === null),
  );
  const recounted = countItemsMissingWrites(attempts, reads);
  // A client's own overwrite leaves the latest put in place, so it explains no such item.
  const losses = facts.writes.losses.filter(({ kind }) => kind !== "lost-updates");
  const reported = losses.reduce((sum, { count }) => sum + count, 0);
  if (reported < recounted)
    yield `unreported missing writes: ${reported} reported, but the final reads of ${recounted} items lack one`;
}

function isLossByDesign(kind: string, count: number, { file, system, attempts }: CaseRun): boolean {
  if (kind === "lost-updates" && hasRequest(file, /read-then-put/)) return true;
  // Dynamo deletes only the versions that the client has read.
  if (system === "dynamo") {
    // If that leaves an older sibling, the deleted put looks lost too.
    const deletes = attempts.filter((it) => it.kind === "delete");
    const deletedPuts = attempts.filter(
      (put) => put.kind === "put" && deletes.some((it) => it.key === put.key && precedes(put, it)),
    );
    return kind === "undone-deletes" || (kind === "missing" && count <= deletedPuts.length);
  }
  if (system === "cassandra") {
    // Without streaming, the new replicas of a range never get its data.
    if (file.faults?.some(({ streaming }: FileData) => streaming === false)) return true;
    // Timestamps decide, and two clocks differ by at most twice the error of each.
    const skew = 2e3 * Number.parseFloat(file.settings?.clockError ?? "1ms");
    return /missing|undone-deletes/.test(kind) && count <= countDiscardableWrites(attempts, skew);
  }
  // The last writer wins between the Regions of an eventually consistent global table.
  return system.startsWith("dynamodb") && listRegions(file).length > 0 && !file.table?.consistency;
}

function* checkWithoutFaults(run: CaseRun) {
  const { faults, facts, file, system, attempts, measures } = run;
  if (faults.length > 0) return;
  for (const { kind, count } of facts.writes.losses)
    if (!isLossByDesign(kind, count, run)) yield `${kind}: ${count} writes lost`;
  if (!file.workload.index || listRegions(file).length > 0 || !system.startsWith("dynamodb"))
    return;
  // A replica of the index adds a few milliseconds to the lag.
  const lag = 1e3 * ((measures.indexLagMax?.value ?? 0) + 50);
  const writes = attempts.filter(isWrite);
  const reads = attempts.filter(
    ({ page, kind, outcome }) => page ?? (kind === "transact-get" && outcome === "ok"),
  );
  const recent = reads.filter((read) =>
    writes.some((it) => precedes(it, read) && it.completed > read.invoked - lag),
  );
  if ((measures.staleQueries?.value ?? 0) > recent.length / reads.length)
    yield `stale without lag: only ${recent.length} of ${reads.length} queries closely follow a write`;
}

export const historyOracles: Readonly<Record<string, (run: CaseRun) => Iterable<string>>> = {
  verdict: checkVerdict,
  served: checkServedCount,
  unserved: checkUnservedWords,
  staleness: checkStaleReads,
  index: checkIndexContents,
  outage: checkOutage,
  causes: checkCauses,
  "healthy-start": checkHealthyStart,
  headline: checkHeadline,
  "final-reads": checkFinalReads,
  "no-faults": checkWithoutFaults,
};
