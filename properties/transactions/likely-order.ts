import type { EventPlan } from "./event-plan.ts";
import { type Digraph, through } from "./graph/dependency-graph.ts";
import type { Transaction } from "./transaction-history.ts";

/**
 * Returns a promising first order for the search, or undefined for a history without times. Events
 * are sorted by the start time of their transaction. A relay, an auxiliary node that stands in for
 * many edges, is placed just before the earliest event that it leads to.
 */
export function guessEventOrder(
  { events }: EventPlan,
  graph: Digraph,
  transactions: readonly Transaction<unknown>[],
): Int32Array | undefined {
  const first = transactions[0]?.invoked;
  if (transactions.every(({ invoked }) => invoked === first)) return undefined;
  const times = new Float64Array(graph.size).fill(Number.POSITIVE_INFINITY);
  events.forEach(({ transaction }, event) => {
    times[event] = transactions[transaction]!.invoked;
  });
  graph.target.forEach((target, edge) => {
    const source = graph.source[edge]!;
    if (graph.kind[edge] !== through || target >= events.length) return;
    times[source] = Math.min(times[source]!, times[target]!);
  });
  const isEvent = (node: number): number => (node < events.length ? 1 : 0);
  const order = Int32Array.from(times.keys());
  // Compare the times instead of subtracting them. Relays without targets have an infinite time, so
  // subtraction could give NaN.
  return order.sort((one, two) => {
    if (times[one] !== times[two]) return times[one]! < times[two]! ? -1 : 1;
    return isEvent(one) - isEvent(two) || one - two;
  });
}
