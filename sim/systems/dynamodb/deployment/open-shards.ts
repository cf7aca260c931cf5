import { asSetup, type Placement } from "../../../kernel/topology.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import { replica } from "../replication-group/replica.ts";
import type { ReplicaSetup } from "../replication-group/setup.ts";
import { streamConsumer } from "../streams/consumer/consumer.ts";
import type { ConsumerSetup } from "../streams/consumer/state.ts";
import type { StreamAppend } from "../streams/messages.ts";
import { findShardServer } from "../streams/shard-placement.ts";
import { streamServer } from "../streams/stream-server.ts";

/**
 * Opens the first shard of each partition, and lets its consumers read it from the start. Otherwise
 * the first write creates the shard, and then waits until a consumer discovers it.
 */
export function withOpenShards(placements: readonly Placement[]): readonly Placement[] {
  const shards = placements.flatMap(describeFirstShard);
  return placements.map((placement) => {
    const { role, address } = placement;
    if (role === streamServer) {
      const disk = shards.filter(({ server }) => server === address).map(({ batch }) => batch);
      return { ...placement, disk };
    }
    if (role !== streamConsumer) return placement;
    const setup = placement.setup as ConsumerSetup;
    const openShards = shards
      .map(({ batch }) => batch)
      .filter(({ table }) => table === setup.spec.table);
    return { ...placement, setup: asSetup({ openShards, ...setup }) };
  });
}

/** If the placement is the leader of a partition with a stream, returns an empty first batch. */
function describeFirstShard({ role, address, setup }: Placement) {
  if (role !== replica) return [];
  const { firstLeader, derived, partition = "", born = 0 as Lsn } = setup as ReplicaSetup;
  if (address !== firstLeader || derived?.table.stream === undefined) return [];
  const {
    name: table,
    stream: { label },
  } = derived.table;
  const batch: StreamAppend = {
    kind: "stream-append",
    table,
    partition,
    after: born,
    upTo: born,
    since: born,
    records: [],
    splits: [],
    ...(label !== undefined && { label }),
  };
  return [{ server: findShardServer(partition, derived.streams), batch }];
}
