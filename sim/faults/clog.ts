import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, formatSelectedMessages } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, between, messageKind } from "./field.ts";
import { affectsMessage, targetLinks } from "./link.ts";
import { type FaultKind, parseFaultSpec } from "./shape.ts";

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

export const clogFault = (spec: Clog): Fault => ({
  ...targetLinks(spec),
  filter(from, to, verdict, _random, now, message) {
    if (!affectsMessage(spec, from, to, message)) return;
    // A message held by two clogs waits for the later end, not for the sum of both delays.
    verdict.delay = Math.max(verdict.delay, spec.until - now) as Duration;
    if (spec.message !== undefined) verdict.unordered = true;
  },
});

export const describeClog = (spec: Clog): string =>
  `${formatSelectedMessages(spec)} held back ${formatFaultInterval(spec)}, then released`;

export const clogKind: FaultKind<Clog> = {
  kind: "clog",
  does:
    "Messages are held until the fault ends, and none is lost. They then arrive in the order in which they were " +
    "sent, after the link's normal delay. If clogs overlap, messages wait for the last one to end.",
  source: "FoundationDB clogPair; VOPR clogs a path for 0 to 5 s on average",
  fields: { between, message: messageKind, ...intervalFields },
  clash: checkInterval,
  create: clogFault,
  family: "packet",
  label: "period of held-back messages",
  pluralLabel: "periods of held-back messages",
  describe: describeClog,
  summarize: (spec, name) => `${formatSelectedMessages(spec, name)} were held back`,
};
