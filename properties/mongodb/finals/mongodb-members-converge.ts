import { counted } from "../../../sim/parts/counted.ts";
import { onePrimaryOneCopy } from "../../finals/one-primary-one-copy.ts";
import type { FinalProperty } from "../../property.ts";
import { copiesIn, setsOf } from "../copies.ts";

const about = {
  name: "mongodb-members-converge",
  source: "MongoDB's manual, replication",
  keepers: "members",
  kept: "document",
} as const;

const ofSet = (name: string) =>
  onePrimaryOneCopy({
    ...about,
    primaries: (world) =>
      (setsOf(world).get(name) ?? [])
        .filter(({ state }) => state.leading?.isWritable === true)
        .map(({ address }) => address),
    machines: (world) =>
      (setsOf(world).get(name) ?? [])
        .filter(({ state }) => !state.spec.isArbiter)
        .map(({ address }) => address),
    copiesOf: (world) => copiesIn(setsOf(world).get(name) ?? []),
  });

/** Of a sharded cluster each replica set for itself. */
export const mongodbMembersConverge: FinalProperty = {
  ...ofSet(""),
  judge(world, ...seen) {
    const names = [...setsOf(world).keys()];
    const [only = ""] = names;
    if (names.length < 2) return ofSet(only).judge(world, ...seen);
    let checked = 0;
    for (const name of names) {
      const finding = ofSet(name).judge(world, ...seen);
      if (finding.verdict === "broken") return { ...finding, reason: `${name}: ${finding.reason}` };
      checked += finding.checked;
    }
    const verdict = checked === 0 ? "unknown" : "holds";
    const reason = `${counted(names.length, "replica set")}, ${counted(checked, "document")}`;
    return { verdict, checked, reason };
  },
};
