/** Matches the log entries that servers rolled back with the acknowledgments that clients got. */

import type { History } from "../sim/client/history.ts";
import type { RequestId } from "../sim/client/operation.ts";
import type { Recorder } from "./system-checks.ts";

export function createRollbackLedger<Entry>() {
  const acknowledgments = new Map<Entry, { readonly request: RequestId; readonly at: number }>();
  const rolledBack = new Set<Entry>();
  const unreceived = new Set<RequestId>();

  /** A resumed primary may acknowledge a write that its driver has long since repeated elsewhere. */
  function listLost() {
    const lost = new Map<RequestId, number>();
    for (const entry of rolledBack) {
      const { request, at } = acknowledgments.get(entry) ?? {};
      if (request !== undefined && !unreceived.has(request)) lost.set(request, at!);
    }
    for (const [entry, { request }] of lost.size === 0 ? [] : acknowledgments)
      if (!rolledBack.has(entry)) lost.delete(request);
    return lost;
  }

  return {
    acknowledge: (entry: Entry, request: RequestId, at: number): void =>
      void acknowledgments.set(entry, { request, at }),
    rollBack: (entry: Entry): void => void rolledBack.add(entry),
    /** Counts the rolled-back entries, and the writes among them that a client saw succeed. */
    count({ operations }: History): { readonly entries: number; readonly acknowledged: number } {
      for (const { request, outcome } of rolledBack.size === 0 ? [] : operations)
        if (outcome !== "ok") unreceived.add(request);
      return { entries: rolledBack.size, acknowledged: listLost().size };
    },
    reports: {
      rolledBackWrites: () => [...listLost().values()],
      rolledBackRequests: () => [...listLost().keys()],
    } satisfies Partial<Recorder>,
  };
}
