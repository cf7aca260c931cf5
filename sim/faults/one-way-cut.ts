import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, formatPlaces } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { type Place, placeListField } from "./field.ts";
import { isInPlaces, targetPlaces } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface OneWayPartition {
  readonly kind: "one-way-cut";
  readonly senders: readonly Place[];
  readonly receivers: readonly Place[];
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Creates an asymmetric partition. With `oneWayPartition({ senders: ["a"], receivers: ["b"], from, until
 * })`, messages from a to b are lost and messages from b to a arrive.
 *
 * @throws RangeError if a field is invalid
 */
export const oneWayPartition = (options: Omit<OneWayPartition, "kind">): OneWayPartition =>
  parseFaultSpec(oneWayCutKind, options);

export const oneWayCutFault = (spec: OneWayPartition): Fault => ({
  ...targetPlaces(
    spec,
    [...spec.senders, ...spec.receivers],
    `${formatPlaces(spec.senders)} > ${formatPlaces(spec.receivers)}`,
  ),
  filter(from, to, delivery) {
    if (isInPlaces(from, spec.senders) && isInPlaces(to, spec.receivers)) delivery.drop = true;
  },
});

const describeOneWayCut = (spec: OneWayPartition): string =>
  `messages from ${formatPlaces(spec.senders)} to ${formatPlaces(spec.receivers)} lost ${formatFaultInterval(spec)}`;

export const oneWayCutKind = defineFaultKind<OneWayPartition>({
  kind: "one-way-cut",
  description:
    "An asymmetric partition: messages from the senders to the receivers are lost, but the reverse direction works. This is " +
    "a typical gray failure, in which the two sides disagree about whether the link is up.",
  source: "VOPR asymmetric partitions; Cloudflare's outage of 2 November 2020",
  fields: {
    senders: placeListField("the machines or zones whose messages are lost"),
    receivers: placeListField("the machines or zones that do not receive those messages"),
    ...intervalFields,
  },
  validate: checkInterval,
  create: oneWayCutFault,
  family: "cut",
  label: "one-way network partition",
  pluralLabel: "one-way network partitions",
  describe: describeOneWayCut,
  summarize: ({ senders, receivers }, name) =>
    `messages from ${name(...senders)} to ${name(...receivers)} were lost`,
});
