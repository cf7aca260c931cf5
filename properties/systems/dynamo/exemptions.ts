/**
 * Each `explain` function returns the reason why Dynamo does not give a guarantee in a run, or
 * undefined if the reason does not apply. `run.marks` holds the named events that occurred, such as
 * "ring-joined". `config.copies`, `config.reads` and `config.writes` are N, R and W.
 */

import { joinAlternatives } from "../../../sim/parts/text/alternatives.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import type { NodeSetup } from "../../../sim/systems/dynamo/state.ts";
import type { Version } from "../../../sim/systems/dynamo/versions.ts";
import { listLossyDisks } from "../../checks/exemptions/disk-exemptions.ts";
import {
  dropEarlierDiskFaults,
  type Exemption,
  type ItemLoss,
  keepFaultsOf,
} from "../../checks/exemptions/item-exemptions.ts";
import {
  boundClockSkew,
  delayCompletion,
  findDeletedKeys,
  isLossExplainedBy,
} from "../../checks/exemptions/reordered-writes.ts";
import { isDueTooLate, type RunConditions } from "../../contracts/guarantee.ts";
import { listHeld } from "./copies.ts";
import { isSameVersion } from "./rules/version-replacement.ts";
import { computeAntiEntropyTime, computeGossipTime, dynamoTiming } from "./timing.ts";

const getSetup = ({ world }: RunConditions): NodeSetup => world.instancesOf(node)[0]!.state.setup;

export const countWiped = ({ faults }: Pick<RunConditions, "faults">): number =>
  new Set(faults.flatMap((fault) => (fault.kind === "wipe" ? [fault.machine] : []))).size;

const explainLostFlushedWrites = (run: RunConditions): string | undefined =>
  listLossyDisks(run).length > 0
    ? "a disk that loses flushed writes makes its machine reuse version numbers"
    : undefined;

/** The time by which the ring is known and all hints are delivered. */
export function getRecoveryDueTime(run: RunConditions): number {
  const { config, machines, joinTimes } = getSetup(run);
  const recovered = run.loadEnds + dynamoTiming(run.settings).recovery;
  if (!run.marks.has("ring-joined")) return recovered;
  const lastJoin = joinTimes ? Math.max(...Object.values(joinTimes)) : config.joinAfter;
  const joinDelay = Math.max(0, lastJoin - run.loadEnds);
  return recovered + joinDelay + computeGossipTime(config, machines.length);
}

const mayHaveMissedWrites = ({ faults, marks }: RunConditions): boolean =>
  faults.some(({ kind }) => ["crash", "kill", "restart", "wipe", "zone-outage"].includes(kind)) ||
  marks.has("peer-failed") ||
  marks.has("ring-joined");

/** Adds the time for anti-entropy if a replica may have missed a write. */
export function getConvergenceDueTime(run: RunConditions): number {
  const { config, machines } = getSetup(run);
  const needsAntiEntropy = mayHaveMissedWrites(run) && config.replicationFactor > 1;
  return (
    getRecoveryDueTime(run) +
    (needsAntiEntropy ? computeAntiEntropyTime(config, machines.length) : 0)
  );
}

export function explainDivergence(run: RunConditions): string | undefined {
  const { config } = getSetup(run);
  if (!mayHaveMissedWrites(run)) return undefined;
  if (!config.antiEntropy && config.replicationFactor > 1)
    return "without anti-entropy, a replica that missed a write may never get it";
  return explainLostFlushedWrites(run);
}

/**
 * A lower bound on the machines that keep a write after all disk wipes. Hinted handoff or a ring
 * change may leave several of a write's W copies on one machine.
 */
function countSurvivingCopies(run: RunConditions): number {
  const { config, machines } = getSetup(run);
  const mayShareMachine =
    run.marks.has("ring-joined") ||
    (run.marks.has("hint-kept") &&
      machines.length > config.replicationFactor &&
      config.writeQuorumSize > 2);
  return (mayShareMachine ? 1 : config.writeQuorumSize) - countWiped(run);
}

export function explainWeakFinalReads(run: RunConditions): string | undefined {
  const { config, machines } = getSetup(run);
  const { readQuorumSize, replicationFactor, sloppyQuorum } = config;
  const surviving = countSurvivingCopies(run);
  if (surviving <= 0) return "every disk that held a write may have been lost";
  const suspectedAt = run.lastMarked.get("peer-failed") ?? 0;
  if (
    sloppyQuorum &&
    machines.length > replicationFactor &&
    suspectedAt >= run.loadEnds + run.settle
  )
    return "peers timed out during the final reads, so substitutes without the data could respond";
  // The final reads wait for hints and for convergence, unless that would take too long.
  const areFinalReadsReliable =
    surviving + readQuorumSize > replicationFactor
      ? !isDueTooLate(getRecoveryDueTime(run), run)
      : explainDivergence(run) === undefined && !isDueTooLate(getConvergenceDueTime(run), run);
  return (
    explainLostFlushedWrites(run) ??
    (areFinalReadsReliable
      ? undefined
      : "the final reads need not overlap the writes, and replicas need not have converged")
  );
}

/**
 * Finds the values that coordinators stored in several versions. This happens because a request is
 * forwarded again if its receipt is not confirmed.
 */
function findRepeatedValues({ world }: RunConditions, key?: string): ReadonlySet<string> {
  const firstVersions = new Map<string, Version>();
  const repeated = new Set<string>();
  for (const { disk } of world.instancesOf(node)) {
    for (const record of disk) {
      if (record.kind !== "keep" || record.key !== (key ?? record.key)) continue;
      for (const version of record.versions) {
        const name = `${record.key} ${version.value}`;
        if (!firstVersions.has(name)) firstVersions.set(name, version);
        else if (!isSameVersion(firstVersions.get(name)!, version))
          repeated.add(String(version.value));
      }
    }
  }
  return repeated;
}

export const explainLoss: Exemption = (run, lost) => {
  if (lost === undefined) return explainWeakFinalReads(run);
  const recent = dropEarlierDiskFaults(run, lost);
  if (countSurvivingCopies(recent) <= 0) return explainWeakFinalReads(run);
  // Any machine can hold a hint, but reused version numbers affect only the keys that it coordinates.
  const holders = run.world
    .instancesOf(node)
    .filter(({ state }) => listHeld(state, lost[0]!.key).length > 0)
    .map(({ address }) => address);
  return (
    explainLostFlushedWrites(recent) ??
    explainLostFlushedWrites(keepFaultsOf(holders, run)) ??
    explainConflicts(run)
  );
};

/** Applies only if Dynamo's conflict resolution explains every lost write. */
function explainConflicts(run: RunConditions): string | undefined {
  const isLastWriterWins = getSetup(run).config.conflictResolution === "last-writer-wins";
  const skew = isLastWriterWins ? boundClockSkew(run.faults) : 0;
  const deleted = findDeletedKeys(run.history);
  let repeated: ReadonlySet<string> | undefined;
  const isExplained = isLossExplainedBy(run.history, (write) => {
    repeated ??= run.marks.has("peer-failed") ? findRepeatedValues(run, write.key) : new Set();
    const isUnordered =
      repeated.has(String(write.argument)) || (!isLastWriterWins && deleted.has(write.key));
    return isUnordered && write.outcome === "ok"
      ? { ...write, outcome: "info" }
      : delayCompletion(write, skew);
  });
  if (!isExplained) return undefined;
  const causes = [
    skew > 0 && "clock skew let an earlier write win",
    (repeated?.size ?? 0) > 0 && "a write that was forwarded twice replaced a later one",
    !isLastWriterWins &&
      deleted.size > 0 &&
      "a delete removes only the versions that its client had read",
  ];
  return joinAlternatives(causes);
}

/** Explains how a write could be lost, whether or not one was. */
export function explainWeakWrites(run: RunConditions): string | undefined {
  const { conflictResolution, writeQuorumSize } = getSetup(run).config;
  if (writeQuorumSize === 1) return "with W=1, a write can be lost with one machine's disk";
  if (conflictResolution === "last-writer-wins")
    return boundClockSkew(run.faults) > 0 ? "clock skew can let an earlier write win" : undefined;
  return findDeletedKeys(run.history).size > 0
    ? "a delete removes only the versions that its client had read"
    : undefined;
}

/** Names everything that permits stale reads in this run. */
export function explainStaleReads(run: RunConditions): string | undefined {
  const { config, machines } = getSetup(run);
  const { marks, history, faults } = run;
  const usedSubstitutes = marks.has("peer-failed") && machines.length > config.replicationFactor;
  const isLastWriterWins = config.conflictResolution === "last-writer-wins";
  const reasons = [
    countSurvivingCopies(run) + config.readQuorumSize <= config.replicationFactor &&
      "a read of R replicas can miss every replica that has a write",
    marks.has("ring-joined") && "a new machine serves reads before it has received its keys",
    !isLastWriterWins &&
      history.operations.some(({ kind }) => kind === "delete") &&
      "a concurrent value hides a delete",
    usedSubstitutes && config.sloppyQuorum && "sloppy quorums need not overlap",
    usedSubstitutes &&
      !config.sloppyQuorum &&
      findRepeatedValues(run).size > 0 &&
      "a write that was forwarded twice can overwrite a later one",
    isLastWriterWins &&
      boundClockSkew(faults) > 0 &&
      "with clock skew, timestamps need not follow real time",
    explainLostFlushedWrites(run),
  ];
  return joinAlternatives(reasons) || undefined;
}

export function explainLostSiblings(
  run: RunConditions,
  lost?: readonly ItemLoss[],
): string | undefined {
  // `dottedVersionVectors` keeps concurrent writes through the same coordinator as siblings.
  const { conflictResolution, dottedVersionVectors } = getSetup(run).config;
  if (conflictResolution === "last-writer-wins")
    return "last-writer-wins discards concurrent writes";
  if (!dottedVersionVectors)
    return "a write replaces concurrent writes that had the same coordinator";
  return explainWeakFinalReads(dropEarlierDiskFaults(run, lost));
}
