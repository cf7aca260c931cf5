/** The Dynamo deployment: identical peer nodes, and one load balancer per zone. */

import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, Stored, System } from "../../kernel/system.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import { describeMachine } from "../../parts/settings/machine-settings.ts";
import { omitUndefined } from "../../parts/settings/omit-undefined.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { bugs } from "./bugs.ts";
import { loadBalancer } from "./load-balancer.ts";
import type { DynamoRecord } from "./messages.ts";
import { node } from "./node.ts";
import { getHomeReplicas } from "./preference-list.ts";
import { getStorageKey } from "./requests.ts";
import { type Config, configure, settings } from "./settings.ts";
import type { NodeSetup } from "./state.ts";

const { shown: listSettings, changed: parseSettings } = settingTexts<Config>(settings, bugs);

/** Creates a Dynamo system. Throws a RangeError for settings that contradict each other. */
export function dynamo(changes: Partial<Config> = {}): System {
  const config = configure(changes);
  return {
    name: "dynamo",
    settings: listSettings(config),
    deploy: (plan) => deploy(plan, config),
    with: (texts) => dynamo({ ...changes, ...parseSettings(config, texts) }),
  };
}

function deploy(
  { zones, stored = [], usesDatagrams = false, keySalt, membership: joins }: Plan,
  config: Config,
): Deployment {
  const storage = zones.flatMap(({ name: zone, machines }) =>
    Array.from({ length: machines }, (_, index) => ({
      zone,
      name: `storage-${zone}-${index + 1}` as Address,
      ...describeMachine(config),
    })),
  );
  const machines = storage.map(({ name }) => name);
  if (joins && config.joiningNodes > 0)
    throw new RangeError("the timeline has joins, so settings cannot schedule others");
  const joinTimes = joins && Object.fromEntries(joins.map(({ machine, at }) => [machine, at]));
  const members = machines
    .slice(0, Math.max(0, machines.length - config.joiningNodes))
    .filter((name) => joinTimes?.[name] === undefined);
  if (members.length < config.replicationFactor) {
    throw new RangeError(
      `expected at least ${config.replicationFactor} storage machines on the ring, got ${members.length}`,
    );
  }
  const balancers = zones.map(({ name: zone }) => ({
    zone,
    name: `load-balancer-${zone}` as Address,
  }));
  const initialItems = stored.filter(({ sort }) => sort === undefined);
  const setup = {
    machines,
    members,
    config,
    usesDatagrams,
    ...omitUndefined({ keySalt, joinTimes }),
  };
  const disks = createInitialDisks(setup, initialItems);
  return {
    membership: machines
      .filter((name) => !members.includes(name))
      .map((machine) => {
        const at = joinTimes?.[machine] ?? config.joinAfter;
        return { kind: "join", machine, at, mark: "ring-joined" };
      }),
    stored: initialItems,
    machines: [...storage, ...balancers],
    placements: [
      ...machines.map((address) =>
        place({ address, machine: address, role: node, setup, disk: disks.get(address)! }),
      ),
      ...balancers.map(({ name: address }) =>
        place({
          address,
          machine: address,
          role: loadBalancer,
          setup: { machines, usesDatagrams },
        }),
      ),
    ],
    connections: { timeout: config.connectionTimeout },
    entry: Object.fromEntries(balancers.map(({ zone, name }) => [zone, name])),
  };
}

/** Every write descends from the empty clock and has a later time, so it replaces this version. */
const origin = { node: "initial", count: 0, clock: [], at: Number.MIN_SAFE_INTEGER as LocalTime };

/** Puts each initial item on the disks of its home replicas. */
function createInitialDisks(
  setup: NodeSetup,
  items: readonly Stored[],
): ReadonlyMap<Address, readonly DynamoRecord[]> {
  const disks = new Map(setup.machines.map((address): [Address, DynamoRecord[]] => [address, []]));
  for (const item of items) {
    const key = getStorageKey(item);
    const versions = [{ value: item.value, bytes: item.bytes, ...origin }];
    const record = { kind: "keep", key, versions, standsFor: undefined, tell: undefined } as const;
    for (const address of getHomeReplicas({ setup, joined: "" }, getCachedRingPosition(key)))
      disks.get(address)!.push(record);
  }
  return disks;
}
