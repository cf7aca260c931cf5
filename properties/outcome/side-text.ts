/** The wording of the sides of a network partition. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { describePlaces } from "../facts/place-names.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { SideInPartition } from "../results/client-impact.ts";
import type { SideFacts } from "../results/table-facts.ts";
import { formatOutageLength } from "./fact-text.ts";

export const positionNames: Readonly<Record<SideInPartition["position"], string>> = {
  majority: "majority side",
  minority: "minority side",
  half: "half of the nodes",
  bridged: "one side",
  sender: "cannot send",
  receiver: "cannot receive",
  outside: "reaches both sides",
  region: "Region",
};

/** Returns the name of a side and what its clients saw during the network partition. */
export function describeSide(side: SideFacts): readonly [name: string, text: string] {
  const { position, places, reads, writes, rolledBack, writeLatency, outage } = side;
  const { servedAfterHeal, throttledWrites, periods } = side;
  const { names } = places;
  const lateRequests = servedAfterHeal && countOf(servedAfterHeal, "request");
  const unsupported = (reads.unsupported ?? 0) + (writes.unsupported ?? 0);
  const shares = (
    [
      [writes, "write"],
      [reads, "read"],
    ] as const
  )
    .filter(([{ sent }]) => sent > 0)
    .map(([{ sent, served }, noun]) => `${shareText(served / sent)} of ${countOf(sent, noun)}`);
  const findings = [
    shares.length === 0
      ? `sent ${lateRequests ?? (unsupported ? "no supported requests" : "no requests")} while partitioned`
      : `served ${shares.join(" and ")} while partitioned`,
    lateRequests && shares.length === 0 && "served just after the network healed",
    lateRequests &&
      reads.served + writes.served < reads.sent + writes.sent &&
      `${lateRequests} waited until the network healed`,
    unsupported && `${countOf(unsupported, "unsupported request")} not counted`,
    throttledWrites && `${countOf(throttledWrites, "write")} throttled`,
    rolledBack !== undefined && `${countOf(rolledBack, "write")} later rolled back`,
    writeLatency !== undefined && `write p50 ${lengthText(writeLatency)}`,
    outage === undefined
      ? writes.served > 0 && "no write outage"
      : `write outage of ${formatOutageLength(outage)}${outage.isPartial ? " for some keys" : ""}`,
  ];
  const text = findings.filter(Boolean).join(", ");
  const name = position === undefined ? "one side" : positionNames[position];
  const times = periods && `at ${joinWithAnd(periods.map(({ from }) => lengthText(from)))}`;
  const subject = [names.length > 0 && describePlaces(places), times].filter(Boolean).join(", ");
  return [
    position === "region" && names.length > 1 ? "Regions" : name,
    subject === "" ? text : `${subject}: ${text}`,
  ];
}

/** True if a network partition separated the Regions of a global table, and each kept accepting writes. */
export const areRegionsWritable = ({ sides = [] }: CaseFacts): boolean =>
  sides.length > 0 &&
  sides.every(
    ({ position, writes, outage }) =>
      position === "region" && writes.served > 0 && writes.served === writes.sent && !outage,
  );
