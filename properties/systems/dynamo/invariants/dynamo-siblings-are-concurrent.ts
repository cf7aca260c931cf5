import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import { formatVersionId } from "../../../../sim/systems/dynamo/versions.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { descendsFrom } from "../rules/vector-clock.ts";

export const dynamoSiblingsAreConcurrent = defineInvariant({
  name: "dynamo-siblings-are-concurrent",
  label: "siblings are concurrent",
  aspect: "other",
  violation: "a replaced version was kept as a sibling",
  statement:
    "The versions of a key that a machine keeps are concurrent: none descends from another.",
  source: "DeCandia et al., SOSP 2007, §4.4; claim D2",
  watches: [node],
  subscriptions: [subscribe(node, { events: ["persisted"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ actor, event }) => {
      if (event?.kind !== "persisted" || event.record.kind !== "keep") {
        return undefined;
      }
      const { key } = event.record;
      const versions = actor.state.keys.get(key)?.versions ?? [];
      if (versions.length < 2) return undefined;
      count();
      for (const later of versions) {
        const earlier = versions.find((each) => each !== later && descendsFrom(later, each));
        if (earlier !== undefined) {
          return `${actor.address} keeps both version ${formatVersionId(earlier)} of ${key} and its descendant ${formatVersionId(later)}`;
        }
      }
      return undefined;
    };
  },
});
