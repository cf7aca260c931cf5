/**
 * Swarm testing (Groce et al., ISSTA 2012). Independent draws rarely combine the five or six keys
 * that put one mechanism under stress, so a theme raises their chances together. The other keys
 * are drawn as usual, and every key keeps its `when` condition.
 */

import { hasSystem } from "./file-data.test-helper.ts";
import { forKeys, type KeyRules, oneOf } from "./key-rules.test-helper.ts";
import { drawSystems } from "./systems.test-helper.ts";
import { drawRingChanges, drawTimeline, type TimelineShape } from "./timeline.test-helper.ts";

const always = (...values: readonly unknown[]) => ({
  chance: 1,
  ...(values.length > 0 && { value: oneOf(...values) }),
});

const onSystems = (...names: readonly string[]): KeyRules => ({
  systems: { value: (draw) => drawSystems(draw, names) },
});

const withFaults = (shape: TimelineShape, ...durations: readonly string[]): KeyRules => ({
  "workload.length": { chance: 0 },
  duration: always(...durations),
  faults: { chance: 1, value: (draw, file) => drawTimeline(draw, file, shape) },
});

/** A Region falls behind and catches up while its clients read what the others wrote. */
const replication: KeyRules = {
  ...onSystems("dynamodb"),
  table: always(),
  "table.regions": always(),
  ...forKeys("table", "indexes stream ttl rcu", { chance: 0.08 }),
  "table.witness": { chance: 0.75 },
  topology: { chance: 0.7 },
  "table.wcu": always(100, 400),
  "workload.rate": always("30/s", "40/s"),
  "workload.keys": always(10, 30, "zipf:0.99:50"),
  ...forKeys("workload", "requests writes itemBytes items", { chance: 0.15 }),
  ...withFaults(
    { actions: ["outage", "outage", "isolate"], count: 1, length: "long" },
    "9s",
    "10s",
  ),
};

const indexes: KeyRules = {
  ...onSystems("dynamodb", "cassandra", "mongodb", "postgres"),
  table: always(),
  "table.indexes": always(),
  "table.regions": { chance: 0.1 },
  "workload.rate": always("20/s", "30/s"),
  ...forKeys("workload", "requests attributes index", always()),
  "workload.length": { chance: 0 },
  duration: always("6s", "10s"),
};

/** Throttling and short faults alternate, so each failure must be attributed to the right cause. */
const overload: KeyRules = {
  ...onSystems("dynamodb"),
  table: always(),
  "table.regions": { chance: 0 },
  "table.wcu": { chance: 0.8, value: oneOf(1, 5) },
  "table.maxWcu": always(1, 5),
  "workload.rate": always("10/s", "20/s"),
  "workload.writes": always("70%", "100%"),
  "workload.itemBytes": always("3KB", "20KB"),
  ...withFaults({ actions: ["isolate", "crash"], count: 2, length: "short" }, "12s", "16s"),
};

/** The leader is gone for longer than an election takes, and few requests observe the cluster. */
const failover: KeyRules = {
  ...onSystems("mongodb", "mongodb", "postgres", "mysql", "dynamodb-partition"),
  topology: always(),
  "topology.zones": { chance: 0.7 },
  "workload.rate": always("2/s", "5/s"),
  client: { chance: 0.85, value: oneOf({ timeout: "300ms" }, { timeout: "500ms", attempts: 1 }) },
  ...withFaults(
    { actions: ["crash", "kill", "pause"], machine: "leader", count: 1, length: "long" },
    "30s",
    "45s",
  ),
};

/** Nodes join and leave the ring, in half of the files among faults. */
const membership: KeyRules = {
  ...onSystems("cassandra", "cassandra", "dynamo"),
  topology: always(),
  "topology.zones": always({ a: 2, b: 2, c: 2 }),
  "workload.length": { chance: 0 },
  duration: always("26s"),
  faults: {
    chance: 1,
    value: (draw, file) => [
      ...(draw.chance(0.5) ? drawTimeline(draw, file) : []),
      ...drawRingChanges(draw, file),
    ],
  },
  settings: { value: (_, file) => (hasSystem(file, "cassandra") ? { ringDelay: "3s" } : {}) },
};

export const themes: readonly KeyRules[] = [replication, indexes, overload, failover, membership];
