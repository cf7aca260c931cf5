import { crash, crashFault } from "../../../sim/faults/crash.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { Request, RequestId } from "../../../sim/parts/requests/operation.ts";
import { duration, type Values } from "../../../sim/parts/settings/setting.ts";
import { estimateProportion } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";
import type { ScheduledRequest } from "./client.ts";
import { nodeName, runNodes } from "./run.ts";

const source = "Cassandra manual, tombstones";

const settings = {
  gcGrace: duration({
    default: seconds(100),
    min: seconds(20),
    meaning: "gc_grace_seconds. Cassandra's default is 10 days.",
    source,
  }),
  away: duration({
    default: seconds(120),
    min: seconds(20),
    meaning: "How long one of the three nodes is down. The rows are deleted 10 s into the outage.",
    source,
  }),
  hintWindow: duration({
    default: seconds(2),
    meaning: "max_hint_window. Cassandra's default is 3 hours.",
    source: "cassandra.yaml",
  }),
  repairEvery: duration({
    default: seconds(0),
    min: seconds(1),
    orNever: true,
    meaning: "How often each node repairs its ranges. 0s means never.",
    source,
  }),
};

type Config = Values<typeof settings>;

interface ResurrectionCounts {
  readonly read: number;
  /** Number of the rows read that have reappeared. */
  readonly reappeared: number;
}

/**
 * Deletes rows while one of their three replicas is down, and reads them after the tombstones are
 * purged.
 */
export const returningDeletes: Model<typeof settings, ResurrectionCounts> = {
  name: "returning-deletes",
  about: "Cassandra rows that are deleted while one of three nodes is down",
  usualSamples: 500,
  settings,
  measured: [],
  run: runDeletes,
  measures: {
    returned: {
      about: "fraction of deleted rows that reappear",
      unit: "share",
      of: ({ read, reappeared: resurrected }) => estimateProportion(resurrected, read),
    },
  },
};

/** Late enough for the failure detector to have learned the normal heartbeat interval. */
const crashAt = seconds(30);
const deletedAt = seconds(40);

function runDeletes(config: Config, { samples, seed }: SampleOptions): ResurrectionCounts {
  const { gcGrace, away: downtime, hintWindow, repairEvery } = config;
  const restartAt = (crashAt + downtime) as Duration;
  // By this time, all tombstones are purged and all nodes are up.
  const readAt = (Math.max(restartAt, deletedAt + seconds(5) + gcGrace) + seconds(30)) as Duration;
  const [coordinator, crashedNode] = [nodeName(1), nodeName(3)];
  const scheduleRound = (
    round: number,
    from: Duration,
    createRequest: (base: RequestBase) => Request,
  ): readonly ScheduledRequest[] =>
    Array.from({ length: samples }, (_, index) => ({
      at: Math.round(from + (index * seconds(5)) / samples) as Duration,
      to: coordinator,
      request: createRequest({
        key: `key-${index}`,
        request: (round * samples + index) as RequestId,
        condition: undefined,
      }),
    }));
  const responses = runNodes({
    seed,
    nodes: 3,
    changes: {
      gcGrace,
      hintWindow,
      repairInterval: repairEvery,
      gossipInterval: ms(100),
      compactionInterval: seconds(1),
    },
    until: (readAt + seconds(10)) as Duration,
    steps: () => [
      ...scheduleRound(0, seconds(10), createPut),
      ...scheduleRound(1, deletedAt, createDelete),
      ...scheduleRound(2, readAt, createGet),
    ],
    faults: [crashFault(crash({ machine: crashedNode, from: crashAt, until: restartAt }))],
  });
  const reads = Array.from({ length: samples }, (_, index) => {
    const [deleted, read] = [1, 2].map(
      (round) => responses.get((round * samples + index) as RequestId)?.response,
    );
    return deleted?.kind === "done" && read?.kind === "done" ? read : undefined;
  }).filter((read) => read !== undefined);
  return {
    read: reads.length,
    reappeared: reads.filter(({ value }) => value !== undefined).length,
  };
}

interface RequestBase {
  readonly key: string;
  readonly request: RequestId;
  readonly condition: undefined;
}

const createPut = (base: RequestBase) =>
  ({ ...base, kind: "put", value: 1, bytes: 10, consistency: "ALL" }) as const;
const createDelete = (base: RequestBase) =>
  ({ ...base, kind: "delete", consistency: "QUORUM" }) as const;
const createGet = ({ key, request }: RequestBase) =>
  ({ key, request, kind: "get", consistency: "ALL" }) as const;
