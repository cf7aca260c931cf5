import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import {
  formatExactPercent,
  formatFaultInterval,
  formatSelectedMessages,
} from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, between, fractionField, messageKind } from "./field.ts";
import { affectsMessage, drawFaultChance, targetLinks } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface PacketLoss {
  readonly kind: "packet-loss";
  readonly share: number;
  readonly between?: Between;
  readonly message?: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Drops a fraction of the messages (default 0.2) from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const packetLoss = (
  options: Omit<PacketLoss, "kind" | "share"> & { readonly share?: number },
): PacketLoss => parseFaultSpec(packetLossKind, options);

/** Total loss acts as a network partition, and the loss of one kind of message is not a link's. */
export const isRandomLoss = ({ share, message }: PacketLoss): boolean =>
  share > 0 && share < 1 && message === undefined;

const packetLossFault = (spec: PacketLoss): Fault => ({
  ...targetLinks(spec),
  filter(from, to, delivery, random, _now, message) {
    if (!affectsMessage(spec, from, to, message)) return;
    if (isRandomLoss(spec)) delivery.isLossy = true;
    if (drawFaultChance(spec.share, random)) delivery.drop = true;
  },
});

const describePacketLoss = (spec: PacketLoss): string =>
  `${formatExactPercent(spec.share)} of ${formatSelectedMessages(spec, undefined, "packets")} lost ${formatFaultInterval(spec)}`;

export const packetLossKind = defineFaultKind<PacketLoss>({
  kind: "packet-loss",
  description:
    "Each transmission of a message is lost independently with this probability. A connection retransmits it, and a datagram stays lost.",
  source: "Jepsen 20 %; VOPR 0 to 30 %",
  fields: {
    share: fractionField("the fraction of packets that are lost", {
      value: 0.2,
      source: "Jepsen",
    }),
    between,
    message: messageKind,
    ...intervalFields,
  },
  validate: checkInterval,
  create: packetLossFault,
  family: "packet",
  label: "period of packet loss",
  pluralLabel: "periods of packet loss",
  describe: describePacketLoss,
  summarize: (spec, name) =>
    `${formatExactPercent(spec.share)} of ${formatSelectedMessages(spec, name, "packets")} were lost`,
});
