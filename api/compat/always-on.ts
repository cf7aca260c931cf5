import { messagesConserved } from "../../properties/checks/invariants/messages-conserved.ts";
import type { Invariant, Watcher, World } from "../../properties/contracts/property.ts";
import { cassandraChecks } from "../../properties/systems/cassandra/checks.ts";
import { activePlanExists } from "../../properties/systems/dns-2025/invariants/active-plan-exists.ts";
import { dynamoChecks } from "../../properties/systems/dynamo/checks.ts";
import { invariants } from "../../properties/systems/dynamodb/every-invariant.ts";
import { getGroupName } from "../../properties/systems/dynamodb/groups/replica-filters.ts";
import { mongodbChecks } from "../../properties/systems/mongodb/checks.ts";
import { relationalChecks } from "../../properties/systems/relational/checks.ts";

/** @deprecated Each system declares its own invariants; see `system-checks.ts`. */
export const alwaysOn: readonly Invariant[] = [
  ...invariants,
  ...dynamoChecks.invariants,
  ...cassandraChecks.invariants,
  ...mongodbChecks.invariants,
  ...relationalChecks.invariants,
  activePlanExists,
  messagesConserved,
];

/** @deprecated Use `groupBy` in `defineInvariant`. */
export const ofEachGroup =
  (createWatcher: (world: World) => Watcher) =>
  (world: World): Watcher => {
    const watchers = new Map<string, Watcher>();
    return {
      get checked() {
        return [...watchers.values()].reduce((sum, { checked }) => sum + checked, 0);
      },
      of(first) {
        const name = getGroupName(first);
        if (!watchers.has(name)) watchers.set(name, createWatcher(world));
        return watchers.get(name)!;
      },
      after: () => undefined,
    };
  };
