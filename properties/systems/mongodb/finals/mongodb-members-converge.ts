import { counted } from "../../../../sim/parts/text/counted.ts";
import { onePrimaryOneCopy } from "../../../checks/finals/one-primary-one-copy.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { describeReplicaSetCopies, groupReplicaSets } from "../copies.ts";

const description = {
  name: "mongodb-members-converge",
  source: "MongoDB's manual, replication",
  keepers: "members",
  recordNoun: "document",
} as const;

const createSetCheck = (name: string) =>
  onePrimaryOneCopy({
    ...description,
    primaries: (world) =>
      (groupReplicaSets(world).get(name) ?? [])
        .filter(({ state }) => state.primaryState?.isWritable === true)
        .map(({ address }) => address),
    machines: (world) =>
      (groupReplicaSets(world).get(name) ?? [])
        .filter(({ state }) => !state.spec.isArbiter)
        .map(({ address }) => address),
    copiesOf: (world) => describeReplicaSetCopies(groupReplicaSets(world).get(name) ?? []),
  });

/**
 * Checks that a replica set ends with one primary and the same documents on all members. In a
 * sharded cluster, each replica set is checked separately.
 */
export const mongodbMembersConverge = defineFinalCheck({
  ...createSetCheck(""),
  check(world, ...rest) {
    const names = [...groupReplicaSets(world).keys()];
    const [only = ""] = names;
    if (names.length < 2) return createSetCheck(only).check(world, ...rest);
    let checked = 0;
    for (const name of names) {
      const finding = createSetCheck(name).check(world, ...rest);
      if (finding.verdict === "broken") return { ...finding, reason: `${name}: ${finding.reason}` };
      checked += finding.checked;
    }
    const verdict = checked === 0 ? "unknown" : "holds";
    const reason = `checked ${counted(names.length, "replica set")} with ${counted(checked, "document")}`;
    return { verdict, checked, reason };
  },
});
