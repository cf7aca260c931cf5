import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, formatSelectedMessages } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, between, messageKind } from "./field.ts";
import { affectsMessage, targetLinks } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface Clog {
  readonly kind: "clog";
  readonly between?: Between;
  readonly message?: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Makes links hold the messages sent from `from` onward and release them at `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const clog = (options: Omit<Clog, "kind">): Clog => parseFaultSpec(clogKind, options);

const clogFault = (spec: Clog): Fault => ({
  ...targetLinks(spec),
  filter(from, to, delivery, _random, now, message) {
    if (!affectsMessage(spec, from, to, message)) return;
    // A message held by two clogs waits for the later end, not for the sum of both delays.
    delivery.delay = Math.max(delivery.delay, spec.until - now) as Duration;
    if (spec.message !== undefined) delivery.unordered = true;
  },
});

const describeClog = (spec: Clog): string =>
  `${formatSelectedMessages(spec)} held back ${formatFaultInterval(spec)}, then released`;

export const clogKind = defineFaultKind<Clog>({
  kind: "clog",
  description:
    "Messages are held until the fault ends, and none is lost. They then arrive in the order in which they were " +
    "sent, after the link's normal delay. If clogs overlap, messages wait for the last one to end.",
  source: "FoundationDB clogPair; VOPR clogs a path for 0 to 5 s on average",
  fields: { between, message: messageKind, ...intervalFields },
  validate: checkInterval,
  create: clogFault,
  family: "packet",
  label: "period of held-back messages",
  pluralLabel: "periods of held-back messages",
  describe: describeClog,
  summarize: (spec, name) => `${formatSelectedMessages(spec, name)} were held back`,
});
