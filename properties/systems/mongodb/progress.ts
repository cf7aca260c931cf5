import type { MemberState } from "../../../sim/systems/mongodb/state.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";
import { isMajority } from "../../history-analysis/rules/majority.ts";
import { groupReplicaSets, locateDocuments } from "./copies.ts";
import { getDefaultWriteConcern, satisfiesWriteConcern } from "./rules/write-concern.ts";

export const mongodbProgress = defineProgressGuarantee({
  scope:
    "Every replica set needs a majority of its voters and an electable member that can catch up. The reachable members must satisfy the write concern, so a primary and an arbiter do not serve majority writes. A step-down blocks writes while it waits for a successor. A primary steps down only if it cannot see a majority, even if clients cannot reach it (manual, Replica Set Elections).",
  inspectCore(run, core, { connects }) {
    const { world, settings, marks } = run;
    if (marks.has("rollback-refused")) return "a rollback needs an operator";
    const replicaSets = [...groupReplicaSets(world).values()];
    for (const set of replicaSets) {
      for (const { machine, state } of set) {
        if (core.has(machine) || state.primaryState === undefined) continue;
        const peers = set.filter((it) => connects(machine, it.machine));
        if (isMajority(peers.length, state.setup.members.length))
          return `the primary ${machine} keeps its majority across a partial partition`;
      }
    }
    const sets = replicaSets.map((set) =>
      set.flatMap(({ machine, state }) =>
        core.has(machine) && state.role !== "initial-sync" ? state : [],
      ),
    );
    // A sharded cluster has one more replica set, for its config servers.
    if (sets.length <= Number(settings.shards) || !sets.every(canHavePrimary))
      return "a replica set has no majority with an electable member";
    const copies = sets.map((states) => ({
      members: states[0]!.setup.members,
      journals: states.filter(({ spec }) => !spec.isArbiter).length,
      isOnPrimarysDisk: true,
    }));
    const { members } = copies[0]!;
    const implicit = getDefaultWriteConcern(
      members.length,
      members.filter((it) => it.isArbiter).length,
    );
    const defaultConcern = settings.writeConcern === "implicit" ? implicit : settings.writeConcern!;
    const locate = locateDocuments(world);
    return (
      explainLyingDisk(run) ?? {
        findPartition: ({ key, item = { key }, consistency: concern = defaultConcern }) =>
          copies.every((each) => satisfiesWriteConcern({ concern, ...each }))
            ? (locate?.(item) ?? "")
            : undefined,
      }
    );
  },
});

function canHavePrimary(states: readonly Readonly<MemberState>[]): boolean {
  const newest = Math.max(...states.map(({ last }) => last));
  return (
    states.some(
      ({ spec, setup, last, at, quietUntil }) =>
        isMajority(states.length, setup.members.length) &&
        spec.priority > 0 &&
        at >= quietUntil &&
        (setup.config.chaining || last === newest),
    ) && states.every(({ primaryState }) => primaryState?.handingOverSince === undefined)
  );
}
