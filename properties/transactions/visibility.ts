import type { Anomalies } from "./anomalies.ts";
import { findCausalViolation } from "./causal-past.ts";
import { explainDependency } from "./explanations.ts";
import { collectFootprints, type Footprints } from "./footprints.ts";
import { findFracturedReads } from "./fractured-reads.ts";
import type { CycleSearch } from "./graph/cycles.ts";
import type { Digraph } from "./graph/dependency-graph.ts";
import type { MissedVersion } from "./missed-version.ts";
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
  parts: readonly Digraph[],
  search: CycleSearch,
  anomalies: Anomalies,
): void {
  if (parts.length === 0) return;
  const members = new Set(parts.flatMap(({ origin }) => [...origin]));
  const footprints = collectFootprints(observed, members);
  for (const part of parts) addMissedWritesInComponent(part, footprints, search, anomalies);
}

function addMissedWritesInComponent(
  part: Digraph,
  footprints: Footprints,
  search: CycleSearch,
  anomalies: Anomalies,
): void {
  const fractured = findFracturedReads(part, footprints, search);
  for (const missed of fractured) {
    if (anomalies.isFull("fractured-read")) break;
    addMissedWrite("fractured-read", missed, search, anomalies);
  }
  if (fractured.length > 0 || anomalies.isFull("causality-violation")) return;
  const missed = findCausalViolation(part, footprints, search);
  if (missed !== undefined) addMissedWrite("causality-violation", missed, search, anomalies);
}

function addMissedWrite(
  name: "fractured-read" | "causality-violation",
  { reader, writer, key, position, path }: MissedVersion,
  search: CycleSearch,
  anomalies: Anomalies,
): void {
  const because = explainDependency(search, "rw", reader, writer, key, position);
  const back: CycleStep = {
    from: reader,
    to: writer,
    kind: "rw",
    key: search.keys[key]!.key,
    because,
  };
  const cycle = [...path, back];
  anomalies.add({
    name,
    called: undefined,
    rulesOut: name === "fractured-read" ? "read-atomic" : "causal",
    transactions: cycle.map(({ from }) => from),
    cycle,
    proof: `${path.map((step) => step.because).join("; ")}; but ${because}.`,
  });
}
