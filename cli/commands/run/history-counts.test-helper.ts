/**
 * Counts the requests and losses in a `history.jsonl`. It imports nothing from Quorate, so that it
 * cannot share a bug with the code whose output it checks.
 */

import { readFileSync } from "node:fs";

interface Part {
  readonly kind: string;
  readonly key: string;
  readonly argument?: unknown;
}

interface HistoryEvent {
  readonly case: string;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly time: number;
  readonly client: string;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
  readonly request: number;
  readonly retryOf?: number;
  readonly phase?: "load" | "audit" | "service";
  readonly error?: string;
  readonly neededHealing?: true;
  readonly reasons?: readonly string[];
  readonly parts?: readonly Part[];
  readonly siblings?: readonly unknown[];
}

export interface Attempt {
  readonly call: HistoryEvent;
  readonly response: HistoryEvent;
}

/** Returns the attempts of a case, by default the first, in the order of invocation. */
export function readAttempts(folder: string, caseName?: string): readonly Attempt[] {
  const lines = readFileSync(`${folder}/history.jsonl`, "utf8").trimEnd().split("\n");
  const all = lines.map((line) => JSON.parse(line) as HistoryEvent);
  const events = all.filter((event) => event.case === (caseName ?? all[0]!.case));
  const responses = new Map(
    events.filter(({ type }) => type !== "invoke").map((event) => [event.request, event]),
  );
  return events
    .filter(({ type }) => type === "invoke")
    .map((call) => ({ call, response: responses.get(call.request)! }));
}

export const requestResults = ["served", "throttled", "aborted", "rejected", "failed"] as const;
type RequestResult = (typeof requestResults)[number];
export type RequestCounts = Record<RequestResult | "total", number>;

function classifyResponse(response: HistoryEvent): RequestResult {
  const { type, error = "", reasons = [], neededHealing } = response;
  if (neededHealing) return "failed";
  if (type === "ok" || error === "condition-failed") return "served";
  if (/throttl|ThroughputExceeded/i.test([error, ...reasons].join())) return "throttled";
  if (/conflict|canceled|aborted|serialization|deadlock|lock-timeout|rolled-back/.test(error))
    return "aborted";
  return error === "unsupported" ? "rejected" : "failed";
}

/** Counts each request of the workload once, by the response to its last attempt. */
export function countRequests(attempts: readonly Attempt[]): RequestCounts {
  const results = new Map<number, RequestResult>();
  for (const { call, response } of attempts) {
    if (call.phase === "load")
      results.set(call.retryOf ?? call.request, classifyResponse(response));
  }
  const counts = {
    total: results.size,
    served: 0,
    throttled: 0,
    aborted: 0,
    rejected: 0,
    failed: 0,
  };
  for (const result of results.values()) counts[result] += 1;
  return counts;
}

/** Lists the times, in µs, at which the clients of some zones had a put acknowledged in a period. */
export const listAcknowledgments = (
  attempts: readonly Attempt[],
  zones: string,
  from = 0,
  until = Number.POSITIVE_INFINITY,
): readonly number[] =>
  attempts
    .filter(({ call }) => call.f === "put" && zones.includes(call.client.split("-")[1]!))
    .filter(({ response: { type, time } }) => type === "ok" && time >= from && time < until)
    .map(({ response }) => response.time)
    .sort((one, other) => one - other);

/** The writes to one item, and its value in the final read. */
interface ItemHistory {
  readonly writes: readonly ItemWrite[];
  /** Concurrent values give several. Undefined if no final read of the item succeeded. */
  readonly finalValues: readonly unknown[] | undefined;
}

interface ItemWrite {
  readonly kind: string;
  readonly value: unknown;
  readonly result: HistoryEvent["type"];
  readonly from: number;
  readonly until: number;
}

/** Lists the items that the workload tried to write. */
export function listItems(attempts: readonly Attempt[]): readonly ItemHistory[] {
  const writes = new Map<string, ItemWrite[]>();
  const finalValues = new Map<string, readonly unknown[]>();
  for (const { call, response } of attempts) {
    if (call.phase === "audit" && response.type === "ok")
      finalValues.set(call.key, response.siblings ?? [response.value]);
    if (call.phase !== "load") continue;
    const parts = response.parts ?? [{ kind: call.f, key: call.key, argument: call.value }];
    for (const { kind, key, argument: value } of parts) {
      if (kind !== "put" && kind !== "update") continue;
      // A write with an unknown result may take effect at any later time.
      const until = response.type === "info" ? Number.POSITIVE_INFINITY : response.time;
      const write = { kind, value, result: response.type, from: call.time, until };
      writes.set(key, [...(writes.get(key) ?? []), write]);
    }
  }
  return [...writes].map(([key, list]) => ({ writes: list, finalValues: finalValues.get(key) }));
}

export const countAcknowledged = ({ writes }: ItemHistory): number =>
  writes.filter(({ result }) => result === "ok").length;

/** The final value of a counter, minus its acknowledged increments. */
export const measureSurplus = (item: ItemHistory): number =>
  Number(item.finalValues![0] ?? 0) - countAcknowledged(item);

/**
 * Counts the acknowledged puts that began after the put of the final value had ended, or the
 * increments that a counter lacks.
 */
export function countMissing(item: ItemHistory): number {
  const { writes, finalValues } = item;
  if (finalValues === undefined) return 0;
  if (writes.some(({ kind }) => kind === "update")) return Math.max(0, -measureSurplus(item));
  const sources = writes.filter(
    ({ value, result }) => result !== "fail" && finalValues.includes(value),
  );
  const lastEnd = Math.max(...sources.map(({ until }) => until));
  return writes.filter(({ result, from }) => result === "ok" && from > lastEnd).length;
}

export const sumOver = <Item>(items: readonly Item[], count: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + count(item), 0);
