/** Reads each item again after its write was acknowledged. These reads are not arrivals. */

import type { LocalTime } from "../kernel/time.ts";
import { acquireSlot, createSlotPool, releaseSlot } from "../parts/collections/slot-pool.ts";
import { type ItemKey, sortKeyBytes, toItemKey } from "../parts/requests/item-key.ts";
import type { Attributes, RequestId } from "../parts/requests/operation.ts";
import type { Call, InteractiveCall } from "./call.ts";
import type { ClientEffects, ClientState, ReadBackRequest, ReadBackSetup } from "./client-state.ts";
import type { IndexQueries } from "./workload/page-choice.ts";
import { drawReadConsistency } from "./workload/read-level.ts";

type WrittenItem = ItemKey & { readonly attributes?: Attributes; readonly sets?: Attributes };

const timerPrefix = "read-back-";

export const isReadBackTimer = (timer: string): boolean => timer.startsWith(timerPrefix);

/** @param write the attempt of `call` that has just been acknowledged */
export function scheduleReadBacks(
  state: ClientState,
  call: Call | InteractiveCall,
  write: RequestId,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const readBack = state.setup.readBack!;
  if (at + readBack.after >= readBack.until) return;
  for (const item of listWrittenItems(call)) {
    state.readBacks ??= createSlotPool();
    const read = buildRead(readBack, item, at);
    const slot = acquireSlot(state.readBacks, { kind: "read-back", call: read, write });
    effects.setTimer(timerPrefix + slot, readBack.after, readBack.after);
  }
}

/** Returns the read that is due, unless a remote client makes it. */
export function takeReadBack(
  { readBacks, setup }: ClientState,
  timer: string,
  effects: ClientEffects,
): ReadBackRequest | undefined {
  const slot = Number(timer.slice(timerPrefix.length));
  const read = readBacks!.taken.get(slot)!;
  releaseSlot(readBacks!, slot);
  const { reader } = setup.readBack!;
  if (reader === undefined) return read;
  effects.send(reader, read);
  return undefined;
}

function listWrittenItems(call: Call | InteractiveCall): readonly WrittenItem[] {
  if (call.kind === "transact-write")
    return call.actions.filter(({ kind }) => kind !== "condition-check");
  if (call.kind === "transaction")
    return call.steps.flatMap(({ kind, item }) => (kind === "put" ? item : []));
  return call.kind === "put" || call.kind === "update" || call.kind === "delete" ? [call] : [];
}

function buildRead(readBack: ReadBackSetup, written: WrittenItem, at: LocalTime): Call {
  const { reads, index, table = written.table } = readBack;
  const item = toItemKey({ key: written.key, sort: written.sort, table });
  // A random pick would change the later arrivals, so the level follows from the time.
  const u32 = () => Math.imul(at, 0x9e37_79b9) >>> 0;
  const key = index && findIndexKey(index, written);
  if (index === undefined || key === undefined) {
    const bytes = item.key.length + sortKeyBytes(item.sort);
    return { kind: "get", ...item, consistency: drawReadConsistency(reads, u32), bytes };
  }
  return {
    kind: "query",
    ...toItemKey({ key, table }),
    index: index.name,
    ...(index.fetches && { fetches: true }),
    wanted: { kind: "all" },
    backwards: false,
    limit: undefined,
    follow: true,
    startAfter: undefined,
    consistency: drawReadConsistency(index.reads ?? "eventual", u32),
    bytes: key.length,
  };
}

/** Returns undefined if the write does not give the index's partition key, as for a delete. */
function findIndexKey({ by, tableKeys }: IndexQueries, item: WrittenItem): string | undefined {
  if (by === undefined) return item.key;
  const parts = [by].flat().map((name) => {
    if (name === tableKeys?.partition) return item.key;
    return name === tableKeys?.sort ? item.sort : (item.attributes ?? item.sets)?.[name];
  });
  return parts.includes(undefined) ? undefined : parts.join("\t");
}
