import type { Endpoint, Fault } from "../kernel/fault.ts";
import { type Duration, ms } from "../kernel/time.ts";
import { formatExactDuration, formatFaultInterval, formatPlaces } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { delayField, type Place, placeListField } from "./field.ts";
import { findDuplicatePlace, targetPlaces } from "./link.ts";
import { defineFaultKind, parseFaultSpec } from "./shape.ts";

export interface Priorities {
  readonly kind: "priorities";
  /** In descending priority. The first receives its messages without added delay. */
  readonly order: readonly Place[];
  readonly delay: Duration;
  readonly from: Duration;
  readonly until: Duration;
}

function checkDuplicatePlaces({ order }: Priorities): string | undefined {
  const duplicate = findDuplicatePlace([order]);
  return duplicate === undefined
    ? undefined
    : `"order" lists ${duplicate} twice; expected each machine or zone only once`;
}

/**
 * Delays messages by the receiver's position in `order` from `from` to `until`, by up to `delay`
 * (default 50 ms). A zone stands for all its machines.
 *
 * @throws RangeError if a field is invalid
 */
export const priorities = (
  options: Omit<Priorities, "kind" | "delay"> & { readonly delay?: Duration },
): Priorities => parseFaultSpec(prioritiesKind, options);

function prioritiesFault(spec: Priorities): Fault {
  const { order, delay } = spec;
  const step = delay / Math.max(1, order.length - 1);
  const findRank = ({ machine, zone }: Endpoint): number => {
    const byName = order.indexOf(machine);
    return byName === -1 ? order.indexOf(zone) : byName;
  };
  return {
    ...targetPlaces(spec, order, formatPlaces(order)),
    filter(_from, to, delivery) {
      const rank = findRank(to);
      if (rank > 0) delivery.delay = (delivery.delay + Math.round(rank * step)) as Duration;
    },
  };
}

const describePriorities = (spec: Priorities): string =>
  `messages to ${formatPlaces(spec.order)} delayed by priority, by up to ${formatExactDuration(spec.delay)} ` +
  `for the last, ${formatFaultInterval(spec)}`;

export const prioritiesKind = defineFaultKind<Priorities>({
  kind: "priorities",
  description:
    "Messages to machines later in `order` are delayed more: the first gets no delay, the last gets " +
    "`delay`, and the others are spaced evenly in between. Message order on each link is preserved.",
  source: "PCT (Burckhardt et al., ASPLOS 2010), which always runs the highest-priority thread",
  fields: {
    order: placeListField("machines or zones, from highest to lowest priority"),
    delay: delayField("the delay for the lowest priority", {
      value: ms(50),
      source: "Jepsen's delay",
    }),
    ...intervalFields,
  },
  validate: (spec) => checkInterval(spec) ?? checkDuplicatePlaces(spec),
  create: prioritiesFault,
  family: "packet",
  label: "period of delayed messages",
  pluralLabel: "periods of delayed messages",
  describe: describePriorities,
  summarize: ({ delay }) =>
    `messages to low-priority machines were delayed by up to ${formatExactDuration(delay)}`,
});
