import { defineInvariant } from "../../contracts/invariant.ts";
import type { World } from "../../contracts/property.ts";

/**
 * Counting in-flight messages walks the event queue, so the check runs only once per this many
 * steps, and at the end.
 */
const interval = 20_000;

/** Checks the simulator's own accounting: no message appears or vanishes. */
export const messagesConserved = defineInvariant({
  name: "messages-conserved",
  label: "all messages are accounted for",
  aspect: "other",
  violation: "the simulator lost track of a message",
  statement: "Every message that was sent or duplicated is delivered, dropped or still in flight.",
  source: "an invariant of the simulator itself",
  createCheck({ world, count }) {
    let steps = 0;
    const check = (): string | undefined => {
      count();
      return findImbalance(world);
    };
    return {
      afterStep() {
        steps += 1;
        return steps % interval === 0 ? check() : undefined;
      },
      atEnd: check,
    };
  },
});

function findImbalance(world: World): string | undefined {
  const { sent, copied, delivered, dropped, inFlight } = world.traffic();
  if (sent + copied === delivered + dropped + inFlight) return undefined;
  return `message counts do not balance: ${sent} sent and ${copied} duplicated, but ${delivered} delivered, ${dropped} dropped and ${inFlight} in flight`;
}
