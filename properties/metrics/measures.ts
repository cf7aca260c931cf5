/**
 * The numbers that a run of any system has, computed from what clients saw and from traffic. Times in ms,
 * counts as counts; every share says of what. A system's recorders add what only it has.
 */

import { type History, isStrong, isWrite, type Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import type { Traffic } from "../../sim/kernel/observer.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { lostInParts } from "../histories/acknowledged-writes-survive.ts";
import { overwrittenUpdates } from "../histories/overwritten-updates.ts";
import type { Measure } from "../result.ts";
import { staleness } from "../staleness/staleness-measures.ts";
import { paging, tenantFigures } from "./admission-measures.ts";
import { latencies } from "./latencies.ts";
import { latencyAroundFaults, type Span } from "./latency-around-faults.ts";
import { pace } from "./pace.ts";
import { requestsServed } from "./requests-served.ts";
import { sessions } from "./session-measures.ts";

export interface Observed {
  readonly history: History;
  readonly traffic: Traffic;
  readonly loadEnds: SimTime;
  /** For how long each tenant asked, in µs; absent: from beginning to end. */
  readonly spans?: ReadonlyMap<string, number>;
  readonly faults?: readonly Span[];
}

export function measuresOf(observed: Observed): Readonly<Record<string, Measure>> {
  const { history, loadEnds, spans, faults = [] } = observed;
  const load = history.operations.filter(({ phase }) => phase === "load");
  const writes = load.filter(isWrite);
  const reads = load.filter(({ kind }) => kind === "get");
  const strong = reads.filter(isStrong);
  const eventual = reads.filter((read) => !isStrong(read));
  const outage = longestOutage(history, 0 as SimTime, loadEnds);
  return {
    longestOutage: { value: outage.length / 1_000, unit: "ms" },
    outageBegins: { value: outage.from / 1_000_000, unit: "s" },
    acknowledged: counted(writes.filter(isOk)),
    lost: counted(lostInParts(history)),
    ...overwritten(history),
    ...attempts("write", writes),
    ...latencies("write", writes),
    ...attempts("strongRead", strong),
    ...latencies("strongRead", strong),
    ...attempts("eventualRead", eventual),
    ...latencies("eventualRead", eventual),
    ...latencyAroundFaults("write", writes, faults),
    ...latencyAroundFaults("strongRead", strong, faults),
    ...latencyAroundFaults("eventualRead", eventual, faults),
    ...staleness(history.operations.filter(({ phase }) => phase !== "audit")),
    ...requestsServed(load),
    ...messages(observed, load),
    ...pace(load),
    ...paging(load),
    ...tenantFigures(load, (tenant) => spans?.get(tenant) ?? loadEnds),
    ...inserts(load, loadEnds),
    ...transactions(load, loadEnds),
    ...sessions(load),
  };
}

/** What the last writer of another Region did away with; absent where nobody added in several. */
function overwritten(history: History): Record<string, Measure> {
  const value = overwrittenUpdates(history);
  return value === undefined ? {} : { overwrittenUpdates: { value, unit: "count" } };
}

const isOk = ({ outcome }: Operation): boolean => outcome === "ok";
const counted = (list: readonly unknown[]): Measure => ({ value: list.length, unit: "count" });

function attempts(what: string, list: readonly Operation[]): Record<string, Measure> {
  if (list.length === 0) return {};
  return {
    [`${what}Attempts`]: counted(list),
    [`${what}Ok`]: counted(list.filter(isOk)),
    [`${what}Refused`]: counted(list.filter(({ outcome }) => outcome === "fail")),
    [`${what}Unknown`]: counted(list.filter(({ outcome }) => outcome === "info")),
  };
}

/** Puts apart from counters, which some loads ask first. */
function inserts(load: readonly Operation[], loadEnds: SimTime): Record<string, Measure> {
  const puts = load.filter((operation) => operation.kind === "put" && isOk(operation));
  if (puts.length === 0 || loadEnds === 0) return {};
  return { putsPerSecond: { value: (puts.length * 1_000_000) / loadEnds, unit: "1/s" } };
}

const writesTogether = new Set(["transact-write", "transaction"]);

/** Transactions that write and were done while the load lasted, whether asked at once or statement by statement. */
function transactions(load: readonly Operation[], loadEnds: SimTime): Record<string, Measure> {
  const asked = load.filter(({ kind }) => writesTogether.has(kind));
  if (asked.length === 0 || loadEnds === 0) return {};
  const done = asked.filter((one) => isOk(one) && (one.completed ?? loadEnds) < loadEnds);
  return {
    transactionsPerSecond: { value: (done.length * 1_000_000) / loadEnds, unit: "1/s" },
  };
}

function messages({ traffic }: Observed, load: readonly Operation[]): Record<string, Measure> {
  const answered = load.filter(isOk).length;
  return {
    messagesPerOperation: {
      value: answered === 0 ? 0 : Math.round((traffic.sent / answered) * 100) / 100,
      unit: "messages",
    },
    messagesDropped: { value: traffic.dropped, unit: "count" },
  };
}
