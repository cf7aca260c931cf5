import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/** Checks the responses that servers send, not which server believes that it is the primary. */
export const relationalOldPrimariesAreFenced = defineInvariant({
  name: "relational-old-primaries-are-fenced",
  label: "old primaries are fenced",
  aspect: "consistency",
  violation: "an old primary kept serving",
  statement:
    "With fencing, an old primary never serves a request after a newer primary has served one.",
  source: "Patroni, how it works",
  watches: [server],
  // Only runs with fencing have anything to check.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    let newest = { timeline: 0, address: "" };
    /** The timeline of each server that was a serving primary after its previous step. */
    const timelines = new Map<string, number>();
    return ({ actor, event, effects }) => {
      const { primaryState, setup } = actor.state;
      // Skip a new primary until its first record is confirmed. Until then, it serves only the
      // reads that any standby may serve.
      const isOpen = primaryState?.isOpen === true;
      // A primary can respond and step down in the same step.
      const timeline = isOpen ? actor.state.timeline : timelines.get(actor.address);
      if (timeline === undefined || !setup.config.fencing) return undefined;
      if (isOpen) timelines.set(actor.address, timeline);
      else timelines.delete(actor.address);
      // A server that steps down when a request arrives may serve an eventual read as a standby.
      const request =
        event?.kind === "message" && event.message.kind === "ask" && event.message.request;
      const isEventual = request && "consistency" in request && request.consistency === "eventual";
      if (!isOpen && isEventual) return undefined;
      const hasResponded = effects.some(
        (effect) => effect.kind === "send" && effect.message.kind === "done",
      );
      if (!hasResponded) return undefined;
      count();
      if (timeline < newest.timeline) {
        return `${actor.address} served a request as primary of timeline ${timeline} after ${newest.address} had served one in the newer timeline ${newest.timeline}`;
      }
      newest = { timeline, address: actor.address };
      return undefined;
    };
  },
});
