/** Runs a single-group invariant separately for each replication group. */

import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Watcher, World } from "../../property.ts";

/**
 * Creates a group's watcher when one of its replicas first takes a step. The `of` method receives a
 * replica's first step and returns the watcher for all of that replica's steps. Idle groups get no
 * watcher.
 */
export const watchEachGroup =
  (createWatcher: (world: World) => Watcher) =>
  (world: World): Watcher => {
    const watchers = new Map<string, Watcher>();
    return {
      get checked() {
        let sum = 0;
        for (const { checked } of watchers.values()) sum += checked;
        return sum;
      },
      of(firstStep) {
        const partition = firstStep.by(replica)?.who.state.setup.partition ?? "";
        const watcher = watchers.get(partition) ?? createWatcher(world);
        watchers.set(partition, watcher);
        return watcher;
      },
      after: () => undefined,
    };
  };
