/** Cassandra-specific metrics: divergent keys, hints and read repairs. */

import type { History, Operation } from "../../../sim/client/history.ts";
import { classifyFailure, mayWrite } from "../../../sim/client/request-classes.ts";
import { seconds, toSeconds } from "../../../sim/kernel/time.ts";
import { connectionSettings } from "../../../sim/systems/cassandra/connection-settings.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { getReplicas } from "../../../sim/systems/cassandra/placement.ts";
import { hasRingChanges } from "../../../sim/systems/cassandra/ring-status.ts";
import type { NodeState } from "../../../sim/systems/cassandra/state.ts";
import type { World } from "../../contracts/property.ts";
import type { Recorder } from "../../contracts/system-checks.ts";
import { KeyCount } from "../../recorders/key-count.ts";
import type { Measure, Measures } from "../../results/measure.ts";
import { countDivergent } from "./copies.ts";
import { getTracker } from "./tracking/cluster-tracker.ts";

/**
 * Records these metrics, as well as counts of hints, read repairs and speculative retries:
 * - `divergentKeysPeak`: the most keys on which replicas differed, sampled once per second.
 * It includes writes in transit.
 * - `keysMissingOnMajority`: the peak share of keys that most replicas lack, sampled once per second.
 * - `nodesPerQuery`: the mean number of nodes contacted per index query.
 */
export function recordCassandra(): Recorder {
  const divergentKeys = new KeyCount();
  const measureMissingShare = trackMissingShare();
  let divergent = 0;
  let nextSampleTime = seconds(1);
  let mostlyMissing: number | undefined;
  let lastPlacement = "";
  const lastStates = new Map<string, NodeState>();
  let lostHints = 0;
  let blockedAt = Number.POSITIVE_INFINITY;
  return {
    observer: {
      onMark(_from, name, now) {
        if (name === "heartbeat-blocked") blockedAt = Math.min(blockedAt, now);
      },
      onStep(step, world) {
        const roleStep = step.by(node);
        if (roleStep !== undefined) {
          const { address, state } = roleStep.actor;
          if (roleStep.event === undefined)
            lostHints += countLostHints(lastStates.get(address), state);
          lastStates.set(address, state);
        }
        if (world.now < nextSampleTime) return;
        nextSampleTime = seconds(Math.floor(toSeconds(world.now)) + 1);
        divergent = Math.max(divergent, countDivergent(world.instancesOf(node), divergentKeys));
        const placement = summarizePlacement(world);
        if (placement === undefined || placement === lastPlacement) return;
        lastPlacement = placement;
        mostlyMissing = Math.max(mostlyMissing ?? 0, measureMissingShare(world));
      },
    },
    facts({ history, world }) {
      // Until a heartbeat would have timed out, the driver keeps the node with any buffer.
      const attempts = history.operations.filter(({ invoked }) => invoked >= blockedAt);
      const state = world.instancesOf(node)[0]?.state;
      if (state === undefined || !failedMostlyByChoiceOfNode(attempts, state)) return {};
      const { sendBufferBytes } = getTracker(world).setup.config;
      const isAssumed = sendBufferBytes === connectionSettings.sendBufferBytes.default;
      const size = `; ${isAssumed ? "its size is assumed, " : ""}see sendBufferBytes`;
      return { timeoutCause: `a full send buffer kept the driver on a silent node${size}` };
    },
    measures({ history, marks }) {
      const countMark = (mark: string): Measure => ({ value: marks.get(mark) ?? 0, unit: "count" });
      return {
        divergentKeysPeak: { value: divergent, unit: "count" },
        hintsStored: countMark("hint-kept"),
        hintsDropped: { value: countMark("hint-dropped").value + lostHints, unit: "count" },
        readRepairs: countMark("read-repair"),
        speculativeRetries: countMark("speculative-retry"),
        ...(mostlyMissing === undefined
          ? {}
          : { keysMissingOnMajority: { value: mostlyMissing, unit: "share" } }),
        ...measureQueryFanOut(history, marks.get("index-asked") ?? 0),
      };
    },
  };
}

/**
 * True if most failed attempts timed out while the same replicas served a similar request. If those
 * replicas served none, another coordinator would not have helped.
 */
function failedMostlyByChoiceOfNode(attempts: readonly Operation[], state: NodeState): boolean {
  const timeouts = new Map<string, number[]>();
  let [failed, avoidable] = [0, 0];
  for (const attempt of attempts) {
    const { key, completed = Number.POSITIVE_INFINITY } = attempt;
    const replicas = getReplicas(state, key).toSorted((one, other) => (one < other ? -1 : 1));
    const group = `${mayWrite(attempt)} ${replicas}`;
    const waiting = timeouts.get(group) ?? [];
    const failure = classifyFailure(attempt);
    if (failure === undefined) avoidable += waiting.filter((end) => completed <= end).length;
    else failed += 1;
    if (failure?.reason === "time-out") waiting.push(completed);
    timeouts.set(group, failure ? waiting : []);
  }
  return 2 * avoidable > failed;
}

/** Counts the hints that a node had when it stopped, but did not recover. */
function countLostHints(stopped: NodeState | undefined, started: NodeState): number {
  if (stopped === undefined) return 0;
  let count = 0;
  for (const [to, hints] of stopped.hints)
    for (const id of hints.keys()) if (!started.hints.get(to)?.has(id)) count += 1;
  return count;
}

function measureQueryFanOut({ operations }: History, contacted: number): Measures {
  const queries = operations.filter(({ kind, error }) => kind === "query" && error === undefined);
  if (queries.length === 0 || contacted === 0) return {};
  return { nodesPerQuery: { value: contacted / queries.length, unit: "nodes" } };
}

/**
 * If the ring changes during the run, returns the ring and each node's row count. The share of missing
 * keys is recomputed only when this changes.
 */
function summarizePlacement(world: World): string | undefined {
  const views = world.instancesOf(node);
  const nodeState = views[0]?.state;
  if (nodeState === undefined || !hasRingChanges(nodeState.setup.cluster)) return undefined;
  return [nodeState.ring, ...views.map(({ state }) => state.rows.size)].join(" ");
}

/** Returns a function that measures the share of keys that a majority of their replicas lack. */
function trackMissingShare(): (world: World) => number {
  const storedKeys = new KeyCount();
  const missingKeysByRing = new Map<NodeState["ring"], KeyCount>();
  return (world) => {
    const views = world.instancesOf(node);
    const nodeState = views[0]!.state;
    const rowsByNode = new Map(views.map(({ address, state }) => [address, state.rows]));
    const stores = [...rowsByNode.values()];
    const isStored = (key: string): boolean => stores.some((rows) => rows.has(key));
    const missingKeys = missingKeysByRing.get(nodeState.ring) ?? new KeyCount();
    missingKeysByRing.set(nodeState.ring, missingKeys);
    const missing = missingKeys.update(stores, (key) => {
      const replicas = getReplicas(nodeState, key);
      const empty = replicas.filter((each) => !rowsByNode.get(each)?.has(key));
      return 2 * empty.length > replicas.length && isStored(key);
    });
    return missing === 0 ? 0 : missing / storedKeys.update(stores, isStored);
  };
}
