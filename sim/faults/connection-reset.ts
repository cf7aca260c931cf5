import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import {
  formatAffectedMessages,
  formatExactPercent,
  formatFaultInterval,
} from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, between, fractionField } from "./field.ts";
import { drawFaultChance, isOnLinks, targetLinks } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface ConnectionReset {
  readonly kind: "connection-reset";
  readonly share: number;
  readonly between?: Between;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Makes a fraction of the messages (default 1) break their connection from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const connectionReset = (
  options: Omit<ConnectionReset, "kind" | "share"> & { readonly share?: number },
): ConnectionReset => parseFaultSpec(connectionResetKind, options);

const connectionResetFault = (spec: ConnectionReset): Fault => ({
  ...targetLinks(spec),
  filter(from, to, delivery, random) {
    if (isOnLinks(spec.between, from, to) && drawFaultChance(spec.share, random))
      delivery.reset = true;
  },
});

const describeConnectionReset = (spec: ConnectionReset): string =>
  `${formatExactPercent(spec.share)} of ${formatAffectedMessages(spec.between)} reset their connection ${formatFaultInterval(spec)}`;

export const connectionResetKind = defineFaultKind<ConnectionReset>({
  kind: "connection-reset",
  description:
    "Each message breaks its connection with this probability. Both ends are notified, and the messages in flight are lost. A datagram is only lost.",
  source: "Toxiproxy `reset_peer`; FoundationDB's random connection failures",
  fields: {
    share: fractionField("the fraction of messages that break their connection", {
      value: 1,
      source: "Toxiproxy's toxicity",
    }),
    between,
    ...intervalFields,
  },
  validate: checkInterval,
  create: connectionResetFault,
  family: "packet",
  label: "period of connection resets",
  pluralLabel: "periods of connection resets",
  describe: describeConnectionReset,
  summarize: (spec, name) =>
    `${formatExactPercent(spec.share)} of ${formatAffectedMessages(spec.between, name)} reset their connection`,
});
