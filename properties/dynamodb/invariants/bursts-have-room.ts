import type { Step } from "../../../sim/kernel/observer.ts";
import type { Direction } from "../../../sim/systems/dynamodb/admission/demand.ts";
import type { TableRates } from "../../../sim/systems/dynamodb/admission/messages.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import type { NodeState } from "../../../sim/systems/dynamodb/storage-node/node-state.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import type { Invariant } from "../../property.ts";
import { type AdmissionEvent, followNodes, type Passed } from "../admission/admission-events.ts";
import { nodesUnder } from "../admission/nodes-under.ts";
import {
  advance,
  mayPass,
  mustPass,
  type ReferenceBucket,
  referenceBucket,
} from "../admission/reference-bucket.ts";
import { takesAtOnce } from "../rules/capacity.ts";
import { sideOf } from "../rules/request-price.ts";

/**
 * Under static division, where allocations are known from outside. What goes beyond a partition's
 * allocation needs room on the node; what is within does not, and is charged to the node all the same.
 */
export const burstsHaveRoom: Invariant = {
  kind: "invariant",
  name: "bursts-have-room",
  statement: "A partition goes beyond its allocation only while its storage node has room.",
  source: "ATC '22, §4.1.1; claim H2",
  watches: [storageNode],
  concerns: nodesUnder("static"),
  onOccasion: true,

  watch(world) {
    const follow = followNodes(world);
    const nodes = new Map<string, Map<string, ReferenceBucket>>();
    const rates = new Map<string, Map<string, TableRates>>();
    let checked = 0;
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const passed = follow(step);
        if (passed?.config.admission !== "static" || !passed.config.nodeBuckets) return undefined;
        const { address } = passed.node;
        const buckets = nodes.get(address) ?? new Map<string, ReferenceBucket>();
        nodes.set(address, buckets);
        const changes = rates.get(address) ?? new Map<string, TableRates>();
        rates.set(address, changes);
        followCapacity(step, buckets, changes);
        for (const passage of passed.passages) {
          if (passage.kind === "admitted") checked += 1;
          const wrong = account(passage, passed, buckets, changes);
          if (wrong !== undefined) return `${address} ${wrong}`;
        }
        return undefined;
      },
    };
  },
};

/** A change of a table's capacity resets the allocations on the node that receives it. */
function followCapacity(
  step: Step,
  buckets: Map<string, ReferenceBucket>,
  changes: Map<string, TableRates>,
): void {
  const { event } = step.by(storageNode)!;
  if (event === undefined) changes.clear();
  if (event?.kind !== "message" || event.message.kind !== "rates-changed") return;
  const { table, rates } = event.message;
  if (rates.version <= (changes.get(table)?.version ?? 0)) return;
  changes.set(table, rates);
  for (const name of buckets.keys()) if (name.includes(` ${table}`)) buckets.delete(name);
}

function account(
  passage: AdmissionEvent,
  { node, config }: Passed,
  buckets: Map<string, ReferenceBucket>,
  changes: ReadonlyMap<string, TableRates>,
): string | undefined {
  if (passage.kind === "started") buckets.clear();
  if (passage.kind === "started" || passage.kind === "refused") return undefined;
  const { partition, demand, estimate } = passage.of;
  const direction = sideOf(demand);
  const table = node.state.setup.tables.get(demand.table);
  const share = () => shareOf(node.state, table, direction, changes.get(demand.table));
  const allocated = bucketOf(buckets, `${direction} ${partition}`, share, node.clock);
  const whole = bucketOf(buckets, direction, () => nodeCapacity(config, direction), node.clock);
  const price =
    demand.kind === "eventual-read"
      ? (2 * config.partitionReadLimit) / config.eventualReadsPerReplica
      : 1;
  const tokens = price * (passage.kind === "answered" ? passage.units - estimate : estimate);
  const isBurst = passage.kind === "admitted" && !mayPass(allocated, tokens);
  const wrong = isBurst && !mayPass(whole, tokens);
  const left = whole.level.toFixed(1);
  whole.level -= tokens;
  // On the brink it cannot be told from here who paid: the allocation has at most what is left then.
  if (passage.kind === "answered" ? !isBurst : mustPass(allocated, tokens))
    allocated.level -= tokens;
  return wrong
    ? `let ${partition} go beyond its ${direction}s of ${allocated.rate} a second with ${left} left on the node`
    : undefined;
}

/** Even division among the partitions that the table began with, and no more than one can serve. */
function shareOf(
  { setup: { config, routes } }: NodeState,
  table: TableSpec | undefined,
  direction: Direction,
  changed: TableRates | undefined,
): number {
  const limit = direction === "read" ? config.partitionReadLimit : config.partitionWriteLimit;
  if (table === undefined) return limit;
  let partitions = 0;
  for (const route of routes.values()) if (route.table === table.name) partitions += 1;
  const total = changed?.[direction] ?? takesAtOnce(table.capacity, direction, config);
  return Math.min(limit, total / partitions);
}

const nodeCapacity = (
  { nodeReadCapacity, nodeWriteCapacity }: Config,
  direction: Direction,
): number => (direction === "read" ? nodeReadCapacity : nodeWriteCapacity);

/** A second's worth at hand at the beginning, as the nodes have it. */
function bucketOf(
  buckets: Map<string, ReferenceBucket>,
  name: string,
  rateOf: () => number,
  at: number,
): ReferenceBucket {
  let bucket = buckets.get(name);
  if (bucket === undefined) {
    const rate = rateOf();
    bucket = referenceBucket({ rate, capacity: rate, level: rate }, at);
    buckets.set(name, bucket);
  }
  advance(bucket, at);
  return bucket;
}
