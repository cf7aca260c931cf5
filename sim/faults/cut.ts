import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import {
  formatFaultInterval,
  formatGroups,
  type NamePlaces,
  summarizePartition,
} from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { groupsField, type Place } from "./field.ts";
import { findDuplicatePlace, findGroupIndex, targetPlaces } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface Cut {
  readonly kind: "cut";
  readonly groups: readonly (readonly Place[])[];
  readonly from: Duration;
  readonly until: Duration;
}

const checkDuplicatePlaces = (placeGroups: Cut["groups"]): string | undefined => {
  const duplicate = findDuplicatePlace(placeGroups);
  return (
    duplicate &&
    `"groups" lists "${duplicate}" twice; expected each machine or zone in only one group`
  );
};

/**
 * Creates a network partition. `networkPartition({ groups: [["a"], ["b", "c"]], from, until })`
 * separates zone a from the other two.
 *
 * @throws RangeError if a field is invalid
 */
export const networkPartition = (options: Omit<Cut, "kind">): Cut =>
  parseFaultSpec(cutKind, options, "networkPartition");

const cutFault = (spec: Cut): Fault => ({
  ...targetPlaces(spec, spec.groups.flat(), formatGroups(spec.groups)),
  filter(from, to, delivery) {
    const senderGroup = findGroupIndex(from, spec.groups);
    const receiverGroup = findGroupIndex(to, spec.groups);
    // An index of -1 means that the machine is in no group.
    if (senderGroup !== -1 && receiverGroup !== -1 && senderGroup !== receiverGroup)
      delivery.drop = true;
  },
});

const describeCut = (spec: Cut): string =>
  `network partition ${formatGroups(spec.groups)} ${formatFaultInterval(spec)}`;

function summarizeCut({ groups }: Cut, name: NamePlaces): string {
  const side = groups.find(
    (each, index) => groups.length === 2 && name.isIsolated?.(each, groups[1 - index]!),
  );
  if (side === undefined) return summarizePartition(groups, name);
  // Several machines can still reach one another.
  const verb = name.count?.(side) === 1 ? "was" : "were";
  return `${name(...side)} ${verb} isolated${side.length > 1 ? " from all other machines" : ""}`;
}

export const cutKind = defineFaultKind<Cut>({
  kind: "cut",
  description:
    "A network partition: packets between different groups are lost, and connections stall. Messages within a group, or to and from a machine " +
    "in no group, are delivered. A machine that is listed by name overrides the group of its zone.",
  source:
    "Jepsen partition specs (one, majority, minority third); VOPR partitions, 1 to 2 s or more",
  fields: {
    groups: groupsField("the groups of machines or zones that can still communicate internally"),
    ...intervalFields,
  },
  validate: (spec) => checkInterval(spec) ?? checkDuplicatePlaces(spec.groups),
  create: cutFault,
  family: "cut",
  label: "network partition",
  pluralLabel: "network partitions",
  describe: describeCut,
  summarize: summarizeCut,
});
