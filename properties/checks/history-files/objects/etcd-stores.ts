import {
  type EtcdCall,
  type EtcdItem,
  etcd,
  isReadOnly,
} from "../../linearizability/models/etcd.ts";
import { createPart, type TimedCall } from "../../linearizability/part.ts";
import type { EtcdRecord, EtcdReport } from "../etcd-operations.ts";
import type { ObjectHistory } from "../object-history.ts";

/** The contents of one report file, which in etcd's reports belongs to one client. */
export interface EtcdFile extends EtcdReport {
  readonly name: string;
}

export function buildEtcdHistory(files: readonly EtcdFile[]): ObjectHistory<EtcdCall> {
  const all = files.flatMap(({ name, records }) => records.map((record) => ({ name, ...record })));
  const observations = findFirstObservations(all, files);
  const rankByTime = rankTimes(all, observations);
  const descriptions = new Map<EtcdCall, string>();
  const timed = all.map(({ name, line, client, call, invoked, returned }): TimedCall<EtcdCall> => {
    const observation = returned === undefined ? findObservation(call, observations) : undefined;
    const callWithRevision =
      observation === undefined ? call : { ...call, revision: observation.revision };
    const where = files.length > 1 ? `line ${line} of ${name}` : `line ${line}`;
    descriptions.set(callWithRevision, `client ${client} ${describeCall(call)} (${where})`);
    const endTime =
      returned ?? (observation === undefined ? undefined : maxTime(observation.at, invoked));
    return {
      call: callWithRevision,
      invoked: rankByTime.get(invoked)!,
      returned: endTime === undefined ? Infinity : rankByTime.get(endTime)!,
    };
  });
  const parts = timed.length === 0 ? [] : [createPart("the store", timed)];
  return { model: etcd, parts, wordsOf: (call) => descriptions.get(call)! };
}

/**
 * Returns an error message if there are fewer write requests than revisions. Each revision after
 * the first is created by one request, so some clients' files must then be missing, and their
 * writes would look like violations.
 */
export function describeMissingWriters(files: readonly EtcdFile[]): string | undefined {
  const calls = files.flatMap(({ records }) => records.map(({ call }) => call));
  const writers = calls.filter(({ request }) => !isReadOnly(request)).length;
  const maxRevision = calls.reduce((max, { revision = 1 }) => Math.max(max, revision), 1);
  if (maxRevision - 1 <= writers) return undefined;
  return `the store had ${maxRevision - 1} writes, but these files contain only ${writers}: expected the operations.json of every client`;
}

const maxTime = (one: bigint, two: bigint): bigint => (one > two ? one : two);

/** Maps timestamps to small integers in the same order. */
function rankTimes(
  records: readonly EtcdRecord[],
  observations: Observations,
): ReadonlyMap<bigint, number> {
  const times = new Set<bigint>();
  for (const observation of observations.values())
    if (observation !== undefined) times.add(observation.at);
  for (const { invoked, returned } of records) {
    times.add(invoked);
    if (returned !== undefined) times.add(returned);
  }
  const sorted = BigInt64Array.from(times).sort();
  return new Map(Array.from(sorted, (time, rank) => [time, rank]));
}

interface Observation {
  readonly revision: number;
  /** The time of the first response that contained the value. */
  readonly at: bigint;
}

/** Keyed by item and value. An entry is undefined if the responses disagree on the revision. */
type Observations = ReadonlyMap<string, Observation | undefined>;

function findFirstObservations(
  records: readonly EtcdRecord[],
  files: readonly EtcdFile[],
): Observations {
  const observationByItem = new Map<string, Observation | undefined>();
  const observe = (item: EtcdItem, at: bigint): void => {
    const name = toItemId(item);
    const before = observationByItem.get(name);
    if (before === undefined && observationByItem.has(name)) return;
    if (before !== undefined && before.revision !== item.revision)
      observationByItem.set(name, undefined);
    else if (before === undefined || at < before.at) {
      observationByItem.set(name, { revision: item.revision, at });
    }
  };
  for (const { call, returned } of records) {
    for (const { items } of call.answer?.results ?? []) {
      for (const item of items) observe(item, returned!);
    }
  }
  for (const { events } of files) for (const event of events) observe(event, event.time);
  // A value that was written more than once cannot be attributed to one write.
  const written = new Set<string>();
  for (const { call } of records) {
    for (const name of listPuts(call)) {
      if (written.has(name)) observationByItem.delete(name);
      written.add(name);
    }
  }
  return observationByItem;
}

const toItemId = ({ key, value }: Pick<EtcdItem, "key" | "value">): string =>
  JSON.stringify([key, value]);

function listPuts({ request }: EtcdCall): readonly string[] {
  if (request.kind !== "txn") return [];
  return [...request.success, ...request.failure].flatMap((each) =>
    each.kind === "put" ? [toItemId(each)] : [],
  );
}

/**
 * Finds the first observation of a value that the call put. A write without a response must have
 * taken effect before its value was first read.
 */
const findObservation = (call: EtcdCall, observations: Observations): Observation | undefined =>
  listPuts(call)
    .map((name) => observations.get(name))
    .find((observation) => observation);

function describeCall({ request, revision, answer }: EtcdCall): string {
  const at = revision === undefined ? "" : ` at revision ${revision}`;
  if (request.kind !== "txn") {
    return request.kind === "nothing"
      ? `ran maintenance${at}`
      : `${request.kind === "grant" ? "granted" : "revoked"} a lease${at}`;
  }
  const operations = answer?.failed === true ? request.failure : request.success;
  const steps = operations.map((each, index) => {
    if (each.kind === "put") return `put ${each.key} = ${each.value}`;
    if (each.kind === "delete") return `deleted ${each.key}`;
    const items = answer?.results[index]?.items ?? [];
    const itemTexts = items.slice(0, 3).map(({ key, value }) => `${key} = ${value}`);
    const more = items.length > 3 ? [`${items.length - 3} more`] : [];
    const found = [...itemTexts, ...more].join(", ");
    return `read ${each.start}${each.end === "" ? "" : ` to ${each.end}`}, got ${found || "nothing"}`;
  });
  const condition = request.conditions.length === 0 ? "" : " conditionally";
  return `${steps.join("; ")}${condition}${at}${answer === undefined ? ", no response" : ""}`;
}
