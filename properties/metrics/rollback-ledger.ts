/** Matches the log entries that servers rolled back with the acknowledgments that clients got. */

import type { History } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { summarizeLostWrites } from "../history-analysis/durability.ts";

/** The first position that the primary of one term wrote. */
export interface TermStart {
  readonly term: number;
  readonly first: number;
}

/** True if a log has moved on to a later term without the entry. It then never gets it. */
export const hasSkipped = (starts: readonly TermStart[], term: number, position: number): boolean =>
  (starts.at(-1)?.term ?? term) > term &&
  starts.findLast(({ first }) => first <= position)?.term !== term;

export function createRollbackLedger<Entry>() {
  const acknowledgments = new Map<Entry, RequestId>();
  const rolledBack = new Set<Entry>();
  const transactions = new Map<RequestId, RequestId>();

  /** A crash or a wiped disk discards entries without a rollback, which only the final log shows. */
  function listRequests(isDiscarded: (entry: Entry) => boolean): readonly RequestId[] {
    for (const entry of acknowledgments.keys()) if (isDiscarded(entry)) rolledBack.add(entry);
    const lost = new Set([...rolledBack].flatMap((entry) => acknowledgments.get(entry) ?? []));
    if (lost.size === 0) return [];
    // A resumed primary may acknowledge a write that its driver has long since repeated elsewhere.
    for (const [entry, request] of acknowledgments)
      if (!rolledBack.has(entry)) lost.delete(request);
    return [...lost];
  }

  return {
    /** A history has the ID of an interactive transaction, and not that of its commit. */
    receive(request: { kind: string; request: RequestId; transaction?: RequestId }): void {
      if (request.kind === "commit") transactions.set(request.request, request.transaction!);
    },
    acknowledge: (entry: Entry, request: RequestId) =>
      void acknowledgments.set(entry, transactions.get(request) ?? request),
    rollBack: (entry: Entry): void => void rolledBack.add(entry),
    /** Counts the rolled-back entries, and the requests among them that a client saw succeed. */
    count(history: History): { readonly entries: number; readonly acknowledged: number } {
      const lost = summarizeLostWrites(history).filter(({ loss }) => loss === "rolled-back");
      const requests = new Set(lost.map(({ request }) => request));
      return { entries: rolledBack.size, acknowledged: requests.size };
    },
    listRequests,
  };
}
