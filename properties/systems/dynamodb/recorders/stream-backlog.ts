/** Metrics of the stream records that a customer's consumers have not processed. */

import type { World } from "../../../../sim/kernel/observer.ts";
import { streamConsumer } from "../../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { ConsumerState } from "../../../../sim/systems/dynamodb/streams/consumer/state.ts";
import type { StreamRecord } from "../../../../sim/systems/dynamodb/streams/messages.ts";
import type { Measures } from "../../../results/measure.ts";
import { listStoredShards } from "../groups/stored-shards.ts";

/**
 * Measures the end of the run, summed over consumers. A metric that would be 0 is omitted.
 * - `streamBacklogAtEnd`: records that match a consumer's filter and lie beyond its checkpoint.
 * - `streamBacklogAgeAtEnd`: the ms since the oldest of them was committed.
 * - `streamRecordsDiscarded`: records that were set aside, because their retries ran out or they were too old.
 */
export function measureStreamBacklog(
  world: World,
  getCommitTime: (consumer: string, partition: string, sequence: number) => number | undefined,
): Measures {
  let [backlog, discarded, oldest] = [0, 0, world.now as number];
  for (const { state } of world.instancesOf(streamConsumer)) {
    if (state.setup.replication !== undefined) continue;
    discarded += state.skipped.length;
    for (const { partition, sequence } of listUnprocessedRecords(world, state)) {
      backlog += 1;
      oldest = Math.min(oldest, getCommitTime(state.self, partition, sequence) ?? oldest);
    }
  }
  return {
    ...(backlog > 0 && {
      streamBacklogAtEnd: { value: backlog, unit: "count" },
      streamBacklogAgeAtEnd: { value: (world.now - oldest) / 1_000, unit: "ms" },
    }),
    ...(discarded > 0 && { streamRecordsDiscarded: { value: discarded, unit: "count" } }),
  };
}

export function listUnprocessedRecords(
  world: World,
  { setup, readers, settled }: Readonly<ConsumerState>,
) {
  const { table, only } = setup.spec;
  const matchesFilter = ({ event, byService: isTtlDelete }: StreamRecord): boolean =>
    only === undefined ||
    (only === "expired" ? isTtlDelete === true : only.includes(event.toLowerCase()));
  return listStoredShards(world)
    .filter((each) => each.table === table)
    .flatMap(({ partition, shards }) =>
      shards.flatMap(({ id, records }) => {
        const { checkpoint, iterator, delivery } = readers.get(id) ?? {};
        // A consumer that started at the latest record has an iterator but no checkpoint.
        const start = delivery?.startsAfter ?? iterator?.after;
        const position = checkpoint ?? start ?? 0;
        const isDone = ({ sequence }: StreamRecord) =>
          sequence <= position ||
          settled?.get(id)?.has(sequence) ||
          delivery?.open.get(sequence) === 0;
        return records
          .filter((record) => !isDone(record) && matchesFilter(record))
          .map(({ sequence }) => ({ partition, sequence }));
      }),
    );
}
