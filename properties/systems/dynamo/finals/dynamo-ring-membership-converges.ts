import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";

export const dynamoRingMembershipConverges = defineFinalCheck({
  name: "dynamo-ring-membership-converges",
  label: "ring membership converges",
  aspect: "other",
  violation: "nodes disagree about the ring",
  statement:
    "After all faults have healed, every machine knows about every machine that joined the ring.",
  source: "DeCandia et al., SOSP 2007, §4.8.1 (an eventually consistent view of membership)",

  check(world) {
    const views = world.instancesOf(node);
    const joined = views
      .filter(({ address, state: { setup }, clock }) => {
        const joinTime = setup.joinTimes?.[address] ?? setup.config.joinAfter;
        return !setup.members.includes(address) && clock >= joinTime;
      })
      .map(({ address }) => address);
    const checked = joined.length;
    if (checked === 0) return { verdict: "unknown", checked, reason: "no machine joined the ring" };
    for (const { address, state } of views) {
      const known = state.joined.split(" ");
      const missing = joined.find((each) => !known.includes(each));
      if (missing !== undefined) {
        const reason = `${address} does not know that ${missing} joined the ring`;
        return { verdict: "broken", checked, reason };
      }
    }
    const reason = `every machine that joined the ring (${checked}) is known to ${counted(views.length, "machine")}`;
    return { verdict: "holds", checked, reason };
  },
});
