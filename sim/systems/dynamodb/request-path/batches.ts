/**
 * Batch operations (API reference, BatchGetItem and BatchWriteItem). Each request in a batch is
 * admitted and run separately, and those that do not succeed are returned as unprocessed. The batch
 * fails only if none succeeds.
 *
 * AWS does not specify which reads are left out of a full response. This model leaves out those
 * that arrive last from the partitions. They consume partition capacity but are not billed.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Batch, Rejected, RequestId, Response } from "../../../parts/requests/operation.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { RouterEffects, RouterState } from "./state.ts";

const maxResponseBytes = 16_000_000;
const maxBytesPerPartition = 1_048_576;

/** Starts tracking a batch. Returns false if it is a network duplicate of one in progress. */
export function openBatch(state: RouterState, client: Address, batch: Batch): boolean {
  state.batches ??= new Map();
  if (state.batches.has(batch.request)) return false;
  const requests = batch.requests.map(({ request }) => request);
  const byPartition = new Map<string, number>();
  state.batches.set(batch.request, { client, requests, answers: new Map(), bytes: 0, byPartition });
  return true;
}

export const getBatchId = (request: AnyRequest): RequestId | undefined =>
  "batch" in request ? request.batch : undefined;

/**
 * Counts a read toward the size limits of the batch response, and rejects it if it does not fit.
 */
export function enforceBatchSizeLimit(
  state: RouterState,
  batch: RequestId,
  partition: string,
  response: Response,
): Response {
  const pendingBatch = state.batches?.get(batch);
  if (pendingBatch === undefined || response.kind !== "done" || response.itemBytes === undefined)
    return response;
  const { itemBytes, request } = response;
  const partitionBytes = (pendingBatch.byPartition.get(partition) ?? 0) + itemBytes;
  if (pendingBatch.bytes + itemBytes > maxResponseBytes || partitionBytes > maxBytesPerPartition) {
    return { kind: "rejected", request, reason: "answer-full" };
  }
  pendingBatch.bytes += itemBytes;
  pendingBatch.byPartition.set(partition, partitionBytes);
  return response;
}

/** Records one response, and responds to the client once the batch is complete. */
export function recordBatchResponse(
  state: RouterState,
  batch: RequestId,
  response: Response,
  effects: RouterEffects,
): void {
  const pendingBatch = state.batches?.get(batch);
  if (pendingBatch === undefined) return;
  pendingBatch.answers.set(response.request, response);
  if (pendingBatch.answers.size < pendingBatch.requests.length) return;
  state.batches?.delete(batch);
  const answers = pendingBatch.requests.map((request) => pendingBatch.answers.get(request)!);
  const unprocessed = answers.filter(({ kind }) => kind !== "done").length;
  if (unprocessed === answers.length) {
    return effects.send(pendingBatch.client, { ...chooseBatchError(answers), request: batch });
  }
  if (unprocessed > 0) effects.mark("left-unprocessed");
  const done = { kind: "done", request: batch, value: undefined, answers } as const;
  effects.send(pendingBatch.client, done, pendingBatch.bytes);
}

/**
 * Chooses the error for a batch in which nothing succeeded: one with an unknown outcome if there is
 * any, otherwise the first.
 */
const chooseBatchError = (answers: readonly Response[]): Response =>
  answers.find(({ kind }) => kind === "failed") ?? (answers[0] as Rejected);
