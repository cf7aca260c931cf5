/** Distinguishes the two ways in which a read followed by a put loses an increment. */

import type { History, Operation } from "../../sim/client/history.ts";
import type { ReplacedWrite } from "../results/incident.ts";
import { splitHistoryByItem } from "./by-item.ts";
import { hasCounterKey } from "./counters.ts";

/** The acknowledged puts of a value that an increment had already produced. */
export interface OverwriteCounts {
  afterStaleRead: number;
  afterFreshRead: number;
}

export function countOverwrites(
  history: History,
  staleReads: readonly { readonly request: number }[],
): OverwriteCounts & { readonly writes: readonly ReplacedWrite[] } {
  const stale = new Set(staleReads.map(({ request }) => request));
  const counts = { afterStaleRead: 0, afterFreshRead: 0, writes: [] as ReplacedWrite[] };
  for (const { operations } of splitHistoryByItem(history)) {
    const produced = new Map<string, Operation>();
    const wasReadStale = new Map<string, boolean>();
    for (const operation of operations) {
      const { kind, key, client, argument, result, outcome, request } = operation;
      if (outcome !== "ok" || !hasCounterKey(operation)) continue;
      if (kind === "get") {
        wasReadStale.set(`${client} ${key} ${Number(result ?? 0) + 1}`, stale.has(request));
        continue;
      }
      const value = `${key} ${kind === "put" ? argument : result}`;
      const other = produced.get(value);
      produced.set(value, operation);
      if (kind !== "put" || other === undefined) continue;
      counts[wasReadStale.get(`${client} ${value}`) ? "afterStaleRead" : "afterFreshRead"] += 1;
      const [first, second] =
        (other.version ?? 0) > (operation.version ?? 0) ? [operation, other] : [other, operation];
      counts.writes.push({ request: first.request, replacedBy: second.request });
      produced.set(value, second);
    }
  }
  return counts;
}
