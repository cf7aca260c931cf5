import { server } from "../../../sim/systems/relational/server.ts";
import type { Invariant } from "../../property.ts";

/** Looks at answers, not at who believes to be the primary. */
export const relationalNewestPrimaryAnswers: Invariant = {
  kind: "invariant",
  name: "relational-newest-primary-answers",
  statement: "With fencing no primary answers once a newer one has.",
  source: "Patroni, how it works",
  watches: [server],
  // Where there is fencing.
  onOccasion: true,

  watch() {
    let checked = 0;
    let newest = { timeline: 0, who: "" };
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const { who, effects } = step.by(server)!;
        const { leading, timeline, setup } = who.state;
        // Until it opens, a new primary serves only the reads that any standby may serve.
        if (leading?.isOpen !== true || !setup.config.fencing) return undefined;
        const answers = effects.some(
          (effect) => effect.kind === "send" && effect.message.kind === "done",
        );
        if (!answers) return undefined;
        checked += 1;
        if (timeline < newest.timeline) {
          return `${who.address} answers as primary of timeline ${timeline} after ${newest.who} has, of timeline ${newest.timeline}`;
        }
        newest = { timeline, who: who.address };
        return undefined;
      },
    };
  },
};
