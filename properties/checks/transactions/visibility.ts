import type { Anomalies } from "./anomalies.ts";
import { findCausalViolation } from "./causal-past.ts";
import { explainDependency } from "./explanations.ts";
import type { MissedVersion } from "./footprints.ts";
import { collectFootprints, type Footprints } from "./footprints.ts";
import { findFracturedReads } from "./fractured-reads.ts";
import type { CycleSearch } from "./graph/cycles.ts";
import type { Digraph } from "./graph/dependency-graph.ts";
import type { ObservedVersions } from "./observed-versions.ts";
import type { CycleStep } from "./transaction-history.ts";

/**
 * Reports reads that missed a write that should have been visible. The missed writer is either a
 * transaction that the reader also read from (read atomic: Bailis et al., SIGMOD 2014) or a causal
 * predecessor of one (causal consistency: Biswas and Enea, OOPSLA 2019, with a known version
 * order). The reader and the missed writer always lie on a cycle, so only the cyclic components of
 * the graph are searched.
 */
export function addVisibilityAnomalies(
  observed: ObservedVersions,
  components: readonly Digraph[],
  search: CycleSearch,
  anomalies: Anomalies,
): void {
  if (components.length === 0) return;
  // `origin` maps a component's nodes to their numbers in the full graph.
  const members = new Set(components.flatMap(({ origin }) => [...origin]));
  const footprints = collectFootprints(observed, members);
  for (const component of components)
    addMissedWritesInComponent(component, footprints, search, anomalies);
}

function addMissedWritesInComponent(
  component: Digraph,
  footprints: Footprints,
  search: CycleSearch,
  anomalies: Anomalies,
): void {
  const fractured = findFracturedReads(component, footprints, search);
  for (const missed of fractured) {
    if (anomalies.isFull("fractured-read")) break;
    addMissedWrite("fractured-read", missed, search, anomalies);
  }
  if (fractured.length > 0 || anomalies.isFull("causality-violation")) return;
  const missed = findCausalViolation(component, footprints, search);
  if (missed !== undefined) addMissedWrite("causality-violation", missed, search, anomalies);
}

function addMissedWrite(
  name: "fractured-read" | "causality-violation",
  { reader, writer, key, position, path }: MissedVersion,
  search: CycleSearch,
  anomalies: Anomalies,
): void {
  const explanation = explainDependency(search, "rw", reader, writer, key, position);
  const closingStep: CycleStep = {
    from: reader,
    to: writer,
    kind: "rw",
    key: search.keys[key]!.key,
    because: explanation,
  };
  const cycle = [...path, closingStep];
  anomalies.add({
    name,
    called: undefined,
    rulesOut: name === "fractured-read" ? "read-atomic" : "causal",
    transactions: cycle.map(({ from }) => from),
    cycle,
    proof: `${path.map((step) => step.because).join("; ")}; but ${explanation}.`,
  });
}
