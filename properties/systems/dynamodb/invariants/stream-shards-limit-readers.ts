import { seconds } from "../../../../sim/kernel/time.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { streamConsumer } from "../../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { ConsumerSpec } from "../../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import { streamServer } from "../../../../sim/systems/dynamodb/streams/stream-server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/** Counts the readers that a shard served within one second. Global table replicators do not count. */
export const streamShardsLimitReaders = defineInvariant({
  name: "stream-shards-limit-readers",
  label: "stream shards limit their readers",
  aspect: "other",
  violation: "a stream shard served too many readers",
  statement:
    "In any second, a stream shard serves no more readers than its limit, and throttles none below its limits.",
  source: "developer guide, quotas (2 readers per shard); claim S3",
  watches: [streamServer],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    // The keys include the server and its number of starts, because a restarted server admits
    // readers anew. The times are on the server's clock.
    const callers = new Map<string, LastTimes>();
    const served = new Map<string, LastTimes>();
    const servedCalls = new Map<string, number[]>();
    return ({ actor: server, effects }) => {
      const { clock, state } = server;
      const { config } = state.setup;
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message, to: reader } = effect;
        const isThrottled =
          message.kind === "stream-refused" && message.reason === "limit-exceeded";
        if (message.kind !== "stream-records" && !isThrottled) continue;
        const setup = world.at(reader, streamConsumer)?.state.setup;
        if (setup?.replication !== undefined && !isThrottled) continue;
        const shard = `${message.shard} ${server.address} ${server.starts}`;
        const limits = listLimits(reader, setup?.spec.via, config);
        const crowded = limits.filter(
          ({ group, name, max }) =>
            listRecent(callers, `${shard} ${group}`, name, clock, seconds(2)).length > max,
        );
        const own = servedCalls.get(`${shard} ${reader}`) ?? [];
        if (isThrottled) {
          const isTooFast =
            own.length === config.maxShardCallsPerSecond && clock - own[0]! < seconds(1);
          if (crowded.length > 0 || isTooFast) continue;
          return `shard ${message.shard} throttled ${reader} below its limits on readers and calls`;
        }
        count();
        servedCalls.set(
          `${shard} ${reader}`,
          [...own, clock].slice(-config.maxShardCallsPerSecond),
        );
        for (const { group, name, max } of limits) {
          const recent = listRecent(served, `${shard} ${group}`, name, clock, seconds(1));
          if (recent.length > max)
            return `shard ${message.shard} served ${recent.join(", ")} within one second, expected at most ${max} of them`;
        }
      }
      return undefined;
    };
  },
});

/** A route has its own limit, and is one reader of the shard unless it is Kinesis. */
function listLimits(reader: string, via: ConsumerSpec["via"], config: Config) {
  const ofShard = {
    group: "",
    name: via ? `the route ${via}` : reader,
    max: config.maxReadersPerShard,
  };
  if (via === undefined) return [ofShard];
  const ofRoute = { group: via, name: reader, max: config[`${via}MaxReaders`] };
  return via === "kinesis" ? [ofRoute] : [ofRoute, ofShard];
}

type LastTimes = Map<string, number>;

/** Adds the reader to its group, and lists the members that were added within `period`. */
function listRecent(
  groups: Map<string, LastTimes>,
  group: string,
  reader: string,
  now: number,
  period: number,
): readonly string[] {
  const times: LastTimes = groups.get(group) ?? new Map();
  groups.set(group, times.set(reader, now));
  for (const [other, at] of times) if (now - at > period) times.delete(other);
  return [...times.keys()];
}
