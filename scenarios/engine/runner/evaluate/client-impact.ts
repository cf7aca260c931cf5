/** Records which reads were stale, which writes were lost, and the sides of network partitions. */

import { summarizeLostWrites } from "../../../../properties/history-analysis/durability.ts";
import type { ClientImpact } from "../../../../properties/results/client-impact.ts";
import type { IncidentRequests } from "../../../../properties/results/incident.ts";
import type { CaseResult } from "../../../../properties/results/run-result.ts";
import type { History } from "../../../../sim/client/history.ts";

export function collectClientImpact(
  sides: ClientImpact["sides"],
  history: History,
  result: CaseResult,
  requests: IncidentRequests,
): ClientImpact {
  const listTimes = (areDeletes: boolean): number[] =>
    summarizeLostWrites(history)
      .filter(({ loss }) => loss !== "overwritten" && (loss === "undone-deletes") === areDeletes)
      .map(({ invoked, completed = invoked }) => completed);
  return {
    staleReads: (result.facts.incidents ?? [])
      .filter(({ kind, scope }) => kind === "stale-reads" && scope.source === undefined)
      .flatMap(({ id }) => requests[id]!),
    lostWrites: listTimes(false),
    undoneDeletes: listTimes(true),
    clientZones: Object.fromEntries(
      Array.from(history.scopes?.clientPlaces ?? [], ([client, { zone }]) => [client, zone]),
    ),
    sides,
  };
}
