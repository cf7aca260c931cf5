import type { Fault } from "../kernel/fault.ts";
import { type Duration, ms } from "../kernel/time.ts";
import {
  formatExactDuration,
  formatExactPercent,
  formatFaultInterval,
  formatSelectedMessages,
} from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import {
  type Between,
  between,
  delayField,
  flagField,
  fractionField,
  messageKind,
} from "./field.ts";
import { affectsMessage, drawFaultChance, targetLinks } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface Reordering {
  readonly kind: "reordering";
  readonly share: number;
  readonly delay: Duration;
  readonly acrossRestarts?: boolean;
  readonly between?: Between;
  readonly message?: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Delays a fraction of the messages (default 0.2) by up to `delay` (default 50 ms) from `from` to
 * `until`, so that later messages overtake them.
 *
 * @throws RangeError if a field is invalid
 */
export const reordering = (
  options: Omit<Reordering, "kind" | "share" | "delay"> & {
    readonly share?: number;
    readonly delay?: Duration;
  },
): Reordering => parseFaultSpec(reorderingKind, options);

const reorderingFault = (spec: Reordering): Fault => ({
  ...targetLinks(spec),
  filter(from, to, delivery, random, _now, message) {
    if (!affectsMessage(spec, from, to, message) || !drawFaultChance(spec.share, random)) return;
    delivery.delay = (delivery.delay + 1 + random.below(spec.delay)) as Duration;
    delivery.unordered = true;
    if (spec.acrossRestarts) delivery.acrossRestarts = true;
  },
});

export const describeReordering = (spec: Reordering): string =>
  `${formatExactPercent(spec.share)} of ${formatSelectedMessages(spec)} delayed by up to ` +
  `${formatExactDuration(spec.delay)} and reordered${spec.acrossRestarts ? ", even across restarts," : ""} ${formatFaultInterval(spec)}`;

export const reorderingKind = defineFaultKind<Reordering>({
  kind: "reordering",
  description:
    "With this probability, a message is delayed by a random time from 1 µs to `delay`, and " +
    "later datagrams on the same link may overtake it. On a connection, later messages wait for it.",
  source: "Jepsen reorders 20 % by means of a delay; VOPR reorders by random delay",
  fields: {
    share: fractionField("the fraction of messages that are delayed", {
      value: 0.2,
      source: "Jepsen",
    }),
    delay: delayField("the maximum added delay", { value: ms(50), source: "Jepsen's delay" }),
    acrossRestarts: {
      ...flagField("deliver a delayed datagram even if its receiver has restarted in the meantime"),
      whenAbsent: { kind: "left-out", means: "a restart loses the messages in flight" },
    },
    between,
    message: messageKind,
    ...intervalFields,
  },
  validate: checkInterval,
  create: reorderingFault,
  family: "packet",
  label: "period of reordered messages",
  pluralLabel: "periods of reordered messages",
  describe: describeReordering,
  summarize: (spec, name) =>
    `${formatExactPercent(spec.share)} of ${formatSelectedMessages(spec, name)} were delayed and reordered`,
});
