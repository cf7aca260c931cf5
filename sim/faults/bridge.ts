import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, formatGroups, summarizePartition } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, type Place, placeField, sidesField } from "./field.ts";
import { findDuplicatePlace, findGroupIndex, targetPlaces } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface Bridge {
  readonly kind: "bridge";
  readonly sides: Between;
  readonly bridge: Place;
  readonly from: Duration;
  readonly until: Duration;
}

const checkDuplicatePlaces = ({ sides, bridge }: Bridge): string | undefined => {
  const duplicate = findDuplicatePlace([...sides, [bridge]]);
  return (
    duplicate &&
    `"${duplicate}" is listed twice; expected each machine or zone on only one side, or as the bridge`
  );
};

/**
 * Creates a partial partition. With `bridge({ sides: [["a"], ["b"]], bridge: "c", from, until })`,
 * a and b can reach c but not each other.
 *
 * @throws RangeError if a field is invalid
 */
export const bridge = (options: Omit<Bridge, "kind">): Bridge =>
  parseFaultSpec(bridgeKind, options);

function bridgeFault(spec: Bridge): Fault {
  const groups = [...spec.sides, [spec.bridge]];
  return {
    ...targetPlaces(spec, groups.flat(), `${formatGroups(spec.sides)}, over ${spec.bridge}`),
    filter(from, to, delivery) {
      const [one, other] = [findGroupIndex(from, groups), findGroupIndex(to, groups)];
      // Groups 0 and 1 are the two sides, and group 2 is the bridge.
      const across = (one === 0 && other === 1) || (one === 1 && other === 0);
      if (across) delivery.drop = true;
    },
  };
}

const describeBridge = (spec: Bridge): string =>
  `partial partition ${formatGroups(spec.sides)}, bridged by ${spec.bridge}, ${formatFaultInterval(spec)}`;

export const bridgeKind = defineFaultKind<Bridge>({
  kind: "bridge",
  description:
    "A partial network partition: messages between the two sides are lost, but the bridge can reach both. A " +
    "machine named as the bridge does not belong to its zone's side.",
  source: "Jepsen bridge; partial partitions of Alquraan et al., OSDI '18",
  fields: {
    sides: sidesField("the two sides that cannot reach each other"),
    bridge: placeField("the machine or zone that can reach both sides"),
    ...intervalFields,
  },
  validate: (spec) => checkInterval(spec) ?? checkDuplicatePlaces(spec),
  create: bridgeFault,
  family: "cut",
  label: "partial network partition",
  pluralLabel: "partial network partitions",
  describe: describeBridge,
  summarize: (spec, name) =>
    `${summarizePartition(spec.sides, name)}, but ${name(spec.bridge)} could reach both sides`,
});
