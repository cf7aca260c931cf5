/** The wording of the "versions" picture. */

import type { VersionExample, VersionWrite } from "../../../properties/results/example-data.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { countOf, lengthText } from "../../../sim/parts/text/number-text.ts";

export const writeNames = ["A", "B"] as const;

export const listItems = (values: readonly Value[]): string[] => [
  ...new Set(values.flatMap((value) => String(value).split(" ")).filter((item) => item !== "")),
];

/** Compares a written set with the set that its client had seen. */
export function findSetChanges({ base, value }: VersionWrite) {
  const [before, after] = [new Set(listItems(base ?? [])), new Set(listItems([value ?? ""]))];
  return {
    added: [...after].filter((item) => !before.has(item)),
    removed: [...before].filter((item) => !after.has(item)),
  };
}

export function describeWrite(write: VersionWrite, isSet: boolean): string {
  const { kind, value, base } = write;
  if (kind === "delete") return "deletes the key";
  if (kind === "update")
    return base === undefined ? "updates it" : `adds ${Number(value) - Number(base[0])}`;
  if (!isSet || base === undefined) return "writes";
  const { added, removed } = findSetChanges(write);
  const describe = (verb: string, items: readonly string[]): string[] =>
    items.length === 0
      ? []
      : [
          `${verb} ${items.length > 2 ? countOf(items.length, "item") : items.map(quote).join(", ")}`,
        ];
  return [...describe("adds", added), ...describe("removes", removed)].join(" and ") || "writes";
}

const quote = (item: string): string => `“${item}”`;

/** Returns a short name for the result, and the sentences that explain it. */
export function explainVersions(example: VersionExample): readonly [string, string] {
  const { result, writes, loser = 0, item = "", isSet, reads } = example;
  const [lost, surviving] = [writeNames[loser], writeNames[loser === 0 ? 1 : 0]];
  const cause = explainLoss(example);
  switch (result) {
    case "diverged":
      return [
        "The Regions disagree",
        "They still returned different values at the end of the run.",
      ];
    case "item-returned":
      return [
        `${quote(item)} came back`,
        `${lost} removed it, but ${surviving}'s version still contained it${reads[0]!.values.length > 1 ? ", and the merge keeps every item of every version" : ""}.${cause}`,
      ];
    case "item-lost":
      return [`${quote(item)} was lost`, `${surviving} had not seen ${lost}'s addition.${cause}`];
    case "key-returned":
      return [
        "The deleted key came back",
        `The delete was acknowledged after A's write, but A's value survived.${cause}`,
      ];
    case "mixed-row":
      return [
        "No client wrote this row",
        `It has columns from both writes.${writes[0].timestamp !== undefined && writes[0].timestamp === writes[1].timestamp ? " Their timestamps were equal, so each column was decided separately." : ""}`,
      ];
    case "later-write-lost":
      return ["The later write was lost", `B began after A had been acknowledged.${cause}`];
    case "increment-lost":
      return [
        "An update was lost",
        "Both updates started from the same value and were acknowledged, but the result includes only one.",
      ];
    case "false-conflict":
      return [
        "False conflict",
        `B had read A's version, yet both were kept as siblings.${explainMissingEntry(example)}`,
      ];
    case "not-acknowledged":
      return [
        "Only one write succeeded",
        `${lost} ${writes[loser].outcome === "fail" ? "was rejected" : "was never acknowledged"}, so there was nothing to merge.`,
      ];
    case "siblings":
      return [
        "Both versions were kept",
        isSet ? "The reader merges them, so neither change is lost." : "The reader must choose.",
      ];
    case "both-kept":
      return ["Both changes were kept", "Neither client had seen the other's change."];
    case "one-kept":
      return [`${surviving} won`, `${lost} was acknowledged and then replaced.${cause}`];
    case "sequential":
      return ["No conflict", "B had read A's version and replaced it."];
  }
}

/** Gives the reason for a loss if the recorded timestamps or vector clocks show it. */
function explainLoss({ writes, loser = 0 }: VersionExample): string {
  const winner = loser === 0 ? 1 : 0;
  const [lost, surviving] = [writes[loser], writes[winner]];
  const [lostName, keptName] = [writeNames[loser], writeNames[winner]];
  // NaN if either write has no timestamp.
  const timestampGap = (surviving.timestamp ?? Number.NaN) - (lost.timestamp ?? Number.NaN);
  if (timestampGap > 0) {
    return (surviving.ended ?? Number.POSITIVE_INFINITY) <= lost.sent
      ? ` Because of clock skew, its timestamp was ${lengthText(timestampGap)} older than ${keptName}'s.`
      : ` ${keptName} had the later timestamp, and the last writer wins.`;
  }
  if (lost.clock === undefined || surviving.clock === undefined) return "";
  if (lost.kind === "delete" && findMissingEntry(surviving, lost) !== undefined)
    return " A delete replaces only the versions that its client has seen.";
  return lost.node === surviving.node && findMissingEntry(lost, surviving) === undefined
    ? ` Both went through ${lost.node}, so ${keptName}'s vector clock appears to include ${lostName}.`
    : "";
}

/** Finds an entry of `older`'s vector clock that `newer`'s does not cover. */
const findMissingEntry = (older: VersionWrite, newer: VersionWrite) =>
  older.clock?.find(
    ([node, count]) => !newer.clock?.some(([other, seen]) => other === node && seen >= count),
  );

function explainMissingEntry({ writes: [first, second] }: VersionExample): string {
  const entry = second.clock && findMissingEntry(first, second);
  return entry === undefined ? "" : ` B's vector clock lacks A's entry for ${entry[0]}.`;
}
