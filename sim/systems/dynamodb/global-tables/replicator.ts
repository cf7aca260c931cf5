/**
 * The replicator of a global table is a stream consumer that sends each change to a request router
 * in another Region (developer guide, global tables; AWS Prescriptive Guidance: the stream is read
 * and applied with conditional writes).
 *
 * A batch is complete when all of its writes are acknowledged. If a batch has several changes to
 * one item, only the last is sent. Changes that came from another Region are left to that Region's
 * replicator.
 *
 * Each unacknowledged write occupies a numbered slot in `pendingWrites`, and counts its rejections in
 * `rejections`. `slotByRequest` maps the ID of each request in flight to its slot.
 */

import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { acquireSlot, createSlotPool, releaseSlot } from "../../../parts/collections/slot-pool.ts";
import type { RequestId, Response } from "../../../parts/requests/operation.ts";
import { createInternalRequestId } from "../internal-request-ids.ts";
import type { Replicate } from "../messages/internal-requests.ts";
import { computeBackoff } from "../random-delays.ts";
import { leaveRouter } from "../router-rotation.ts";
import type { ConsumerEffects, ConsumerState } from "../streams/consumer/state.ts";
import type { StreamRecord } from "../streams/messages.ts";
import type { ReplicatorState } from "./replicator-state.ts";

/**
 * The request counter starts at the clock value so that IDs are not reused after a restart. This is
 * safe because a replicator sends less than one request per microsecond.
 */
export const createReplicatorState = (at: LocalTime): ReplicatorState => ({
  pendingWrites: createSlotPool(),
  slotByRequest: new Map(),
  router: 0,
  requests: Math.max(0, at),
});

/** Sends the records of the batch that need replication. Returns true if there were any. */
export function replicate(
  state: ConsumerState,
  shard: string,
  records: readonly StreamRecord[],
  effects: ConsumerEffects,
): boolean {
  const replication = state.setup.replication!;
  const lastChanges = keepLastPerItem(records);
  const localChanges = lastChanges.filter(({ version }) => version?.region === replication.from);
  const mergedCount = records.length - lastChanges.length;
  for (let count = 0; count < mergedCount; count += 1) effects.mark("change-merged");
  for (const record of localChanges) {
    const pendingWrite = { shard, record, request: undefined, rejections: 0 };
    send(state, acquireSlot(state.replicating.pendingWrites, pendingWrite), effects);
  }
  return localChanges.length > 0;
}

/** Keeps only the last record of each item, in stream order. */
function keepLastPerItem(records: readonly StreamRecord[]): readonly StreamRecord[] {
  const last = new Map<string, StreamRecord>();
  for (const record of records) last.set(record.key, record);
  return records.filter((record) => last.get(record.key) === record);
}

function send({ self, setup, replicating }: ConsumerState, slot: number, effects: ConsumerEffects) {
  const { replication, config } = setup;
  const pendingWrite = replicating.pendingWrites.taken.get(slot);
  if (replication === undefined || pendingWrite === undefined) return;
  const { routers, table } = replication;
  replicating.requests += 1;
  const request = createInternalRequestId(self, replicating.requests);
  pendingWrite.request = request;
  pendingWrite.router = replicating.router;
  replicating.slotByRequest.set(request, slot);
  const message = createReplicateMessage(pendingWrite.record, table, request);
  effects.send(routers[replicating.router % routers.length]!, message, message.bytes);
  const { replicationAttemptTimeout } = config;
  effects.setTimer(formatTimerName(slot), replicationAttemptTimeout, replicationAttemptTimeout);
}

function createReplicateMessage(
  { key, after, version }: StreamRecord,
  table: string,
  request: RequestId,
): Replicate {
  if (version === undefined)
    throw new RangeError(`cannot replicate ${key}: its stream record has no version`);
  return {
    kind: "replicate",
    request,
    key,
    table,
    value: after?.value,
    bytes: after?.bytes ?? 0,
    version,
    attributes: after?.attributes,
  };
}

/** Stops sending the writes of a shard's batch. */
export function abandonBatch(
  { replicating }: ConsumerState,
  shard: string,
  effects: ConsumerEffects,
): void {
  for (const [slot, write] of [...replicating.pendingWrites.taken]) {
    if (write.shard !== shard) continue;
    if (write.request !== undefined) replicating.slotByRequest.delete(write.request);
    effects.cancelTimer(formatTimerName(slot));
    releaseSlot(replicating.pendingWrites, slot);
  }
}

const formatTimerName = (slot: number): string => `replicate ${slot}`;

export const isReplicateTimer = (timer: string): boolean => timer.startsWith("replicate ");

/**
 * Resends a write when its retry backoff ends or its request times out. After a timeout, the next
 * router is tried.
 */
export function onReplicateTimer(
  state: ConsumerState,
  timer: string,
  effects: ConsumerEffects,
): void {
  const slot = Number(timer.slice("replicate ".length));
  const { replicating } = state;
  const pendingWrite = replicating.pendingWrites.taken.get(slot);
  if (pendingWrite?.request !== undefined) {
    effects.mark("other-region-silent");
    replicating.slotByRequest.delete(pendingWrite.request);
    leaveRouter(replicating, pendingWrite);
  }
  send(state, slot, effects);
}

/** Handles a router's response. Returns the shard if the response completes its batch. */
export function onReplicated(
  { replicating, setup }: ConsumerState,
  response: Response,
  effects: ConsumerEffects,
): string | undefined {
  const slot = replicating.slotByRequest.get(response.request);
  const pendingWrite = slot === undefined ? undefined : replicating.pendingWrites.taken.get(slot);
  if (slot === undefined || pendingWrite === undefined) return undefined;
  replicating.slotByRequest.delete(response.request);
  if (response.kind !== "done") {
    const { replicationInitialBackoff: baseWait, replicationMaxBackoff: maxWait } = setup.config;
    const wait = Math.min(maxWait, computeBackoff(baseWait, pendingWrite.rejections));
    pendingWrite.request = undefined;
    pendingWrite.rejections += 1;
    effects.mark("replication-refused");
    effects.setTimer(formatTimerName(slot), Math.ceil(wait / 2) as Duration, wait as Duration);
    return undefined;
  }
  effects.cancelTimer(formatTimerName(slot));
  releaseSlot(replicating.pendingWrites, slot);
  const { shard } = pendingWrite;
  for (const other of replicating.pendingWrites.taken.values())
    if (other.shard === shard) return undefined;
  return shard;
}
