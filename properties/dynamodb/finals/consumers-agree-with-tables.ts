import type { Value } from "../../../sim/parts/condition.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { entriesOf } from "../../../sim/parts/ordered-map.ts";
import { streamSince } from "../../../sim/systems/dynamodb/derived.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import { streamConsumer } from "../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type {
  ConsumerState,
  Totals,
} from "../../../sim/systems/dynamodb/streams/consumer/state.ts";
import type { StreamRecord } from "../../../sim/systems/dynamodb/streams/messages.ts";
import { streamServer } from "../../../sim/systems/dynamodb/streams/stream-server.ts";
import type { FinalProperty, World } from "../../property.ts";
import { newestCopy, replicationGroups } from "../groups/replication-groups.ts";

/** Once everything is at rest, consumers that began at the beginning have all that there is. */
export const consumersAgreeWithTables: FinalProperty = {
  kind: "final",
  name: "consumers-agree-with-tables",
  statement:
    "An aggregate kept from the stream is the table's own, and an archive has every record.",
  source: "developer guide, Streams (each change once, in order); claim S2",

  judge(world) {
    let checked = 0;
    const found: string[] = [];
    for (const { state, up } of world.playing(streamConsumer)) {
      const { spec } = state.setup;
      if (!up || spec.from === "latest" || spec.kind === "broadcast" || spec.only) continue;
      const { seen, expected, count } =
        spec.kind === "aggregate" ? sums(world, state) : kept(world, state);
      checked += count;
      if (seen !== expected) {
        return {
          verdict: "broken",
          checked,
          reason: `${spec.name} has ${seen}, expected ${expected}`,
        };
      }
      found.push(`${spec.name} has ${seen}`);
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "nobody followed a stream" };
    return { verdict: "holds", checked, reason: `${found.join(", ")}, as it should be` };
  },
};

interface Compared {
  readonly seen: string;
  readonly expected: string;
  /** How many items or records went into it. */
  readonly count: number;
}

function sums(world: World, { setup, totals }: Readonly<ConsumerState>): Compared {
  const { table } = setup.spec;
  const now = totalsOf(world, table);
  const before = totalsBefore(world, table);
  const truth = { items: now.items - before.items, sum: now.sum - before.sum };
  return { seen: inWords(totals), expected: inWords(truth), count: now.items };
}

const inWords = ({ items, sum }: Totals): string => `${counted(items, "item")} of ${sum} in all`;

const totalsOf = (world: World, table: string): Totals =>
  summed(
    partitionsOf(world, table).flatMap(({ items }) => entriesOf(items).map(([, item]) => item)),
  );

/**
 * What was there when the stream began, if that is younger than its table: items that nobody has written
 * since, and what the first record of each other one found.
 */
function totalsBefore(world: World, table: string): Totals {
  const partitions = partitionsOf(world, table);
  if (!partitions.some(({ followed }) => followed?.has(streamSince))) return summed([]);
  const untouched = partitions.flatMap(({ items, followed }) => {
    const since = followed?.get(streamSince) ?? 0;
    return entriesOf(items).flatMap(([, item]) => (item.lsn <= since ? [item] : []));
  });
  const first = new Map<string, StreamRecord>();
  for (const { state } of world.playing(streamServer)) {
    for (const shelf of state.shelves.values()) {
      if (shelf.table !== table) continue;
      for (const record of shelf.shards.flatMap(({ records }) => records)) {
        const known = first.get(record.key);
        if (known === undefined || record.sequence < known.sequence) first.set(record.key, record);
      }
    }
  }
  const found = [...first.values()].flatMap(({ before }) => before ?? []);
  return summed([...untouched, ...found]);
}

/** As the replica of each group has it that has committed most. */
const partitionsOf = (world: World, table: string): readonly Readonly<ReplicaState>[] =>
  replicationGroups(world)
    .flatMap(({ views }) => newestCopy(views) ?? [])
    .filter(({ setup }) => setup.table === table);

function summed(all: readonly { readonly value: Value | undefined }[]): Totals {
  const values = all.flatMap(({ value }) => value ?? []);
  const numbers = values.map((value) => (typeof value === "number" ? value : 0));
  return { items: values.length, sum: numbers.reduce((sum, value) => sum + value, 0) };
}

function kept(world: World, { setup, archived, aside }: Readonly<ConsumerState>): Compared {
  let count = 0;
  for (const { state } of world.playing(streamServer)) {
    for (const { table, shards } of state.shelves.values()) {
      if (table !== setup.spec.table) continue;
      for (const { records } of shards) count += records.length;
    }
  }
  return {
    seen: counted(archived + aside.length, "record"),
    expected: counted(count, "record"),
    count,
  };
}
