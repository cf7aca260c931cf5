import { counted } from "../../../sim/parts/text/counted.ts";
import type { RemainingBudget } from "../linearizability/budget.ts";
import type { Anomalies } from "./anomalies.ts";
import type { EventPlan } from "./event-plan.ts";
import { buildSerialPlan, buildSnapshotPlan } from "./event-plan.ts";
import { createTransactionNamer } from "./explanations.ts";
import { findStrongComponents, listCyclicComponents } from "./graph/components.ts";
import { findShortestCycle } from "./graph/cycle-search.ts";
import {
  type Digraph,
  data,
  extractSubgraph,
  process,
  realtime,
  rw,
  through,
  wr,
} from "./graph/dependency-graph.ts";
import { OrderSearch } from "./order-search.ts";
import type { RegisterIndex } from "./register-index.ts";
import { saturate } from "./saturation.ts";
import type { CycleStep, Transaction } from "./transaction-history.ts";

type OrderedModel = "snapshot-isolation" | "serializable" | "strict-serializable";

/**
 * An order of transactions (of their commits, for snapshot isolation), "none" if no order exists,
 * or "unknown".
 */
export type OrderSearchResult = readonly number[] | "none" | "unknown";

/**
 * Searches for the order that a model requires, first by inference and then by backtracking. The
 * problem is NP-complete (Papadimitriou 1979), so the result can be unknown. If no order exists,
 * reports an anomaly with the reason.
 */
export function findOrder(
  index: RegisterIndex,
  model: OrderedModel,
  budget: RemainingBudget,
  anomalies: Anomalies,
): OrderSearchResult {
  const plan =
    model === "snapshot-isolation"
      ? buildSnapshotPlan(index)
      : buildSerialPlan(index, model === "strict-serializable");
  const saturated = saturate(plan, budget);
  if (saturated.order === undefined) {
    addContradiction(saturated.graph, plan, index, model, anomalies);
    return "none";
  }
  const order = guessEventOrder(plan, saturated.graph, index.transactions) ?? saturated.order;
  const eventOrder = new OrderSearch(plan, saturated, order).run(budget);
  if (eventOrder === "unknown") return eventOrder;
  if (eventOrder === "none") {
    const proof = `An exhaustive search found no valid order of ${counted(index.transactions.length, "transaction")}.`;
    anomalies.addDirect(getAnomalyName(model), model, [], proof);
    return eventOrder;
  }
  // In a snapshot plan, even events are starts and odd events are commits.
  const isCommit = (event: number) => !plan.isSnapshot || event % 2 === 1;
  const events = eventOrder.filter((event) => event < plan.events.length && isCommit(event));
  const transactions = events.map((event) => plan.events[event]!.transaction);
  return transactions.filter((each) => index.sessions.isIncluded[each] === 1);
}

const getAnomalyName = (model: OrderedModel) =>
  model === "snapshot-isolation" ? "no-snapshot-order" : "no-serial-order";

const allEdgeKinds = data | process | realtime;

/**
 * Reports a shortest cycle among the inferred constraints as the reason that no order exists.
 * `through` edges leave helper nodes (relays) and are not steps of the cycle.
 */
function addContradiction(
  graph: Digraph,
  plan: EventPlan,
  index: RegisterIndex,
  model: OrderedModel,
  anomalies: Anomalies,
): void {
  const [nodes] = listCyclicComponents(findStrongComponents(graph, allEdgeKinds));
  const subgraph = extractSubgraph(graph, nodes!, allEdgeKinds, new Int32Array(graph.size));
  const budget = { steps: 10_000_000, words: Number.POSITIVE_INFINITY };
  const walk = findShortestCycle(subgraph, allEdgeKinds, allEdgeKinds, budget)!;
  const edges = walk.filter((edge) => subgraph.kind[edge] !== through);
  const transactionAt = (edge: number): number =>
    plan.events[subgraph.origin[subgraph.source[edge]!]!]!.transaction;
  const cycle = edges.flatMap((edge, position): CycleStep[] => {
    const from = transactionAt(edge);
    const to = transactionAt(edges[(position + 1) % edges.length]!);
    return from === to ? [] : [explainStep(subgraph, edge, from, to, index)];
  });
  const explanation = cycle.map(({ because: explanation }) => explanation).join("; ");
  anomalies.add({
    name: getAnomalyName(model),
    called: undefined,
    rulesOut: model,
    transactions: cycle.map(({ from }) => from),
    cycle,
    proof: `${explanation}: so ${createTransactionNamer(index.transactions)(cycle[0]!.from)} precedes itself, which is a cycle.`,
  });
}

function explainStep(
  subgraph: Digraph,
  edge: number,
  from: number,
  to: number,
  { transactions, keys }: RegisterIndex,
): CycleStep {
  const getName = createTransactionNamer(transactions);
  const [first, second] = [getName(from), getName(to)];
  const [kind, keyIndex, inferredFrom] = [
    subgraph.kind[edge]!,
    subgraph.key[edge]!,
    subgraph.at[edge]!,
  ];
  const key = keyIndex < 0 ? undefined : keys[keyIndex]!;
  const createStep = (name: CycleStep["kind"], because: string) => ({
    from,
    to,
    kind: name,
    key,
    because,
  });
  if (kind === process)
    return createStep("process", `${first} precedes ${second} in the same process`);
  if (kind === realtime) return createStep("realtime", `${first} ended before ${second} began`);
  if (kind === wr) return createStep("wr", `${second} read ${key} from ${first}`);
  if (kind === rw)
    return createStep("rw", `${first} read ${key} before ${second} overwrote that value`);
  const explanation =
    inferredFrom === from
      ? `${second} and ${first} both wrote ${key}, and ${second} committed after ${first} began, so it must have begun after ${first} ended`
      : `${getName(inferredFrom)} follows ${first}, which wrote ${key}, but read ${key} from ${second}, so ${second} follows ${first}`;
  return createStep("ww", explanation);
}

/**
 * Returns a promising first order for the search, or undefined for a history without times. Events
 * are sorted by the start time of their transaction. A relay, an auxiliary node that stands in for
 * many edges, is placed just before the earliest event that it leads to.
 */
function guessEventOrder(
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
  const getTieRank = (node: number): number => (node < events.length ? 1 : 0);
  const order = Int32Array.from(times.keys());
  // Compare the times instead of subtracting them. Relays without targets have an infinite time, so
  // subtraction could give NaN.
  return order.sort((one, two) => {
    if (times[one] !== times[two]) return times[one]! < times[two]! ? -1 : 1;
    return getTieRank(one) - getTieRank(two) || one - two;
  });
}
