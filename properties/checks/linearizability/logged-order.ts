/**
 * Builds a linearization from the order in which a system's log has an item's writes. A search can exhaust its
 * budget on counters with many concurrent or unanswered writes. The log is only a hint: the order is verified
 * against the client history, so a wrong log cannot make a history pass.
 */

import type { Operation } from "../../../sim/client/history.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { illegal } from "./model.ts";
import { keyValue } from "./models/key-value.ts";
import type { Part } from "./part.ts";
import { replay } from "./replay.ts";

export interface LoggedWrite {
  readonly request: number | undefined;
  readonly version: number;
  readonly value: Value | undefined;
}

/**
 * Orders the writes as in the log, places each read at the earliest position where its result is
 * legal, and verifies that order. `firstAttempts` maps each retry to its first attempt, for
 * transactions whose attempts count as one.
 */
export function isLegalInLoggedOrder(
  part: Part<Operation>,
  writes: readonly LoggedWrite[],
  firstAttempts: ReadonlyMap<number, number>,
): boolean {
  const { calls, invoked, returned } = part;
  const writers = matchWriters(calls, writes, firstAttempts);
  if (writers === undefined) return false;
  // `deadlines[i]` is the earliest return time of write i or any later write. A read that began
  // after that time cannot be placed before write i.
  const deadlines = [...writers.map((index) => returned[index]!), Infinity];
  for (let at = writers.length - 1; at >= 0; at -= 1)
    deadlines[at] = Math.min(deadlines[at]!, deadlines[at + 1]!);
  const order: number[] = [];
  let [next, unplacedReads] = [0, [] as number[]];
  for (const [at, writeDeadline] of deadlines.entries()) {
    for (; next < calls.length && invoked[next]! <= writeDeadline; next += 1) {
      if (isReadOnly(calls[next]!)) unplacedReads.push(next);
    }
    let deadline = writeDeadline;
    unplacedReads = unplacedReads.filter((index) => {
      const fits =
        invoked[index]! <= deadline &&
        keyValue.step(writes[at - 1]?.value, calls[index]!) !== illegal;
      if (fits) order.push(index);
      else deadline = Math.min(deadline, returned[index]!);
      return !fits;
    });
    if (at < writers.length) order.push(writers[at]!);
  }
  return replay(part, keyValue, order) === undefined;
}

const isReadOnly = ({ kind, outcome }: Operation): boolean => kind === "get" || outcome === "fail";

/**
 * Returns the index of the call that made each logged write, or undefined if a write has no
 * matching call. Writes are matched by request ID first. An interactive transaction is logged under
 * the ID of one of its statements, so it is matched by version or value.
 */
function matchWriters(
  calls: readonly Operation[],
  writes: readonly LoggedWrite[],
  firstAttempts: ReadonlyMap<number, number>,
): readonly number[] | undefined {
  const unmatched = new Set([...calls.keys()].filter((index) => !isReadOnly(calls[index]!)));
  const byRequest = new Map<number | undefined, number>(
    [...unmatched].map((index) => [calls[index]!.request, index]),
  );
  const byVersion = new Map([...unmatched].map((index) => [calls[index]!.version, index]));
  const writers = writes.map(
    ({ request, version }) =>
      byRequest.get(request) ??
      byRequest.get(firstAttempts.get(request!)) ??
      byVersion.get(version),
  );
  for (const index of writers) unmatched.delete(index!);
  for (const [at, { value }] of writes.entries()) {
    if (writers[at] !== undefined) continue;
    const candidates = [...unmatched].filter(
      (index) =>
        calls[index]!.kind === "put" &&
        calls[index]!.argument === value &&
        keyValue.step(writes[at - 1]?.value, calls[index]!) === value,
    );
    writers[at] = candidates.find((index) => calls[index]!.outcome === "ok") ?? candidates[0];
    if (!unmatched.delete(writers[at]!)) return undefined;
  }
  return writers as number[];
}
