import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import {
  formatAffectedMessages,
  formatExactDuration,
  formatExactPercent,
  formatFaultInterval,
} from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, between, durationField, fractionField } from "./field.ts";
import { drawFaultChance, isOnLinks, targetLinks } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface Duplication {
  readonly kind: "duplication";
  readonly share: number;
  readonly delay?: Duration;
  readonly between?: Between;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Duplicates a fraction of the messages (default 0.2) from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const duplication = (
  options: Omit<Duplication, "kind" | "share"> & { readonly share?: number },
): Duplication => parseFaultSpec(duplicationKind, options);

const duplicationFault = (spec: Duplication): Fault => ({
  ...targetLinks(spec),
  filter(from, to, delivery, random) {
    if (!isOnLinks(spec.between, from, to) || !drawFaultChance(spec.share, random)) return;
    delivery.copies += 1;
    if (spec.delay !== undefined) delivery.copyDelay = spec.delay;
  },
});

const describeDuplication = (spec: Duplication): string =>
  `${formatExactPercent(spec.share)} of ${formatAffectedMessages(spec.between)} duplicated ${formatFaultInterval(spec)}${spec.delay === undefined ? "" : `, with each copy ${formatExactDuration(spec.delay)} late`}`;

export const duplicationKind = defineFaultKind<Duplication>({
  kind: "duplication",
  description:
    "Each datagram is delivered twice with this probability. The duplicate has its own delay. A connection discards duplicates.",
  // Other test tools inject this fault too: Jepsen duplicates 20% of messages, and VOPR
  // (TigerBeetle's simulator) duplicates between 0% and 50%.
  source: "Jepsen 20 %; VOPR replays 0 to 50 %",
  fields: {
    share: fractionField("the fraction of messages that are duplicated", {
      value: 0.2,
      source: "Jepsen",
    }),
    delay: {
      ...durationField("how much later the duplicate arrives, even if its receiver has restarted", {
        least: 0,
      }),
      whenAbsent: { kind: "left-out", means: "it follows the original closely" },
    },
    between,
    ...intervalFields,
  },
  validate: checkInterval,
  create: duplicationFault,
  family: "packet",
  label: "period of duplicated messages",
  pluralLabel: "periods of duplicated messages",
  describe: describeDuplication,
  summarize: (spec, name) =>
    `${formatExactPercent(spec.share)} of ${formatAffectedMessages(spec.between, name)} were duplicated`,
});
