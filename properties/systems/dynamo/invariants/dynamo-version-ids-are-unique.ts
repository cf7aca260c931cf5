import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import { formatVersionId } from "../../../../sim/systems/dynamo/versions.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { findStoredVersion } from "../new-versions.ts";

export const dynamoVersionIdsAreUnique = defineInvariant({
  name: "dynamo-version-ids-are-unique",
  label: "version IDs are unique",
  aspect: "other",
  violation: "two writes got the same version",
  statement: "No two writes create versions with the same coordinator name and counter.",
  source: "DeCandia et al., SOSP 2007, §4.4: counters distinguish a node's versions",
  watches: [node],
  subscriptions: [subscribe(node, { events: ["persisted"] })],
  // A read-only workload creates no versions, so it has nothing to check.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const keyByVersionName = new Map<string, string>();
    return (step) => {
      const stored = findStoredVersion(step);
      if (stored === undefined) return undefined;
      const name = formatVersionId(stored.version);
      const previousKey = keyByVersionName.get(name);
      keyByVersionName.set(name, stored.key);
      if (previousKey === undefined) count();
      return previousKey === undefined
        ? undefined
        : `version name ${name} was used for a write of ${previousKey} and then reused for a write of ${stored.key}`;
    };
  },
});
