import type { Fault } from "../kernel/fault.ts";
import { type Duration, ms, us } from "../kernel/time.ts";
import {
  formatExactDuration,
  formatFaultInterval,
  formatSelectedMessages,
} from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Between, between, delayField, durationField, messageKind } from "./field.ts";
import { affectsMessage, targetLinks } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface SlowLink {
  readonly kind: "slow-link";
  readonly delay: Duration;
  readonly jitter: Duration;
  readonly between?: Between;
  readonly message?: string;
  readonly from: Duration;
  readonly until: Duration;
}

const jepsenSource = "Jepsen, which draws from a normal distribution";

const checkJitter = ({ delay, jitter }: SlowLink): string | undefined =>
  jitter <= delay
    ? undefined
    : `"jitter" is ${formatExactDuration(jitter)}; expected at most "delay", which is ${formatExactDuration(delay)}`;

/**
 * Adds a delay (default 50 ms ± 10 ms) to links from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const slowLink = (
  options: Omit<SlowLink, "kind" | "delay" | "jitter"> & {
    readonly delay?: Duration;
    readonly jitter?: Duration;
  },
): SlowLink => parseFaultSpec(slowLinkKind, options);

const slowLinkFault = (spec: SlowLink): Fault => ({
  ...targetLinks(spec),
  filter(from, to, delivery, random, _now, message) {
    if (!affectsMessage(spec, from, to, message)) return;
    const added = spec.delay - spec.jitter + random.below(2 * spec.jitter + 1);
    delivery.delay = (delivery.delay + added) as Duration;
    if (spec.message !== undefined) delivery.unordered = true;
  },
});

const describeSlowLink = (spec: SlowLink): string =>
  `${formatSelectedMessages(spec)} delayed by ${formatExactDuration(spec.delay)} ± ${formatExactDuration(spec.jitter)} ` +
  formatFaultInterval(spec);

export const slowLinkKind = defineFaultKind<SlowLink>({
  kind: "slow-link",
  description:
    "Every message is delayed by an additional time, drawn uniformly from `delay` minus `jitter` to `delay` plus " +
    "`jitter`. Message order on each link is preserved.",
  source: "Jepsen 50 ms ± 10 ms; VOPR means of 30 to 100 ms",
  fields: {
    delay: delayField("the mean delay added to each message", {
      value: ms(50),
      source: jepsenSource,
    }),
    jitter: durationField(
      "the maximum deviation from the mean delay, in either direction; at most `delay`, which also limits the default",
      {
        least: 0,
        default: { value: ms(10), source: jepsenSource },
      },
    ),
    between,
    message: messageKind,
    ...intervalFields,
  },
  fitDefaults(spec, given) {
    if (given.jitter === undefined)
      return { ...spec, jitter: us(Math.min(spec.jitter, spec.delay)) };
    if (given.delay !== undefined) return spec;
    return { ...spec, delay: us(Math.max(spec.jitter, spec.delay)) };
  },
  validate: (spec) => checkInterval(spec) ?? checkJitter(spec),
  create: slowLinkFault,
  family: "packet",
  label: "slow link",
  pluralLabel: "slow links",
  describe: describeSlowLink,
  summarize: (spec, name) =>
    `${formatSelectedMessages(spec, name)} were delayed by ${formatExactDuration(spec.delay)}`,
});
