import { type Duration, ms, us } from "../../../sim/kernel/time.ts";
import { parseItemKey } from "../../../sim/parts/items/primary-key.ts";
import type { Request, RequestId } from "../../../sim/parts/requests/operation.ts";
import { choice, duration, share, type Values } from "../../../sim/parts/settings/setting.ts";
import { indexSettings } from "../../../sim/systems/dynamodb/index-propagation/settings.ts";
import type { StreamApplied } from "../../../sim/systems/dynamodb/streams/facts.ts";
import { estimateProportion, estimateQuantile } from "../estimates.ts";
import type { Model } from "../model.ts";
import { createPut, runSteps, table } from "./run.ts";

const source = "modeling choice";
const itemBytes = 1_100;
const capacity = { mode: "on-demand" } as const;

const settings = {
  target: choice({
    default: "gsi",
    words: ["gsi", "table"],
    meaning: "The source of the eventual read.",
    source,
  }),
  wait: duration({
    default: us(0),
    max: ms(4_000),
    meaning: "The pause between the write and the read.",
    source,
  }),
  clientOverhead: duration({
    default: us(0),
    max: ms(1_000),
    meaning: "Time that the client adds to the pause.",
    source,
  }),
  lagProfile: indexSettings.lagProfile,
};

function createRead({ target }: Values<typeof settings>, writeId: number): Request {
  const { key } = createPut(writeId, itemBytes);
  const read = { request: (writeId + 1) as RequestId, table, key, consistency: "eventual" };
  if (target === "table") return { kind: "get", ...read };
  const page = { backwards: false, limit: undefined, startAfter: undefined };
  return { kind: "query", ...read, index: "by-tag", wanted: { kind: "all" }, ...page };
}

/** The run lists, for each read, whether it missed the item. */
export const dynamodbStaleness: Model<typeof settings, readonly boolean[]> = {
  name: "dynamodb-staleness",
  about: "a DynamoDB client that writes a new item and reads it back after a pause",
  usualSamples: 1_000,
  settings,
  measured: [],
  run(config, { samples, seed }) {
    const { target, lagProfile } = config;
    const indexes = target === "gsi" ? [{ name: "by-tag", key: "tag" }] : [];
    const wait = (config.wait + config.clientOverhead) as Duration;
    const results = runSteps({
      seed,
      system: { tables: [{ name: table, capacity, indexes }], lagProfile },
      count: 2 * samples,
      getStep(id) {
        if (id % 2 === 1) return { wait, request: createRead(config, id - 1) };
        const put = createPut(id, itemBytes);
        return { wait: ms(1), request: { ...put, attributes: { tag: put.key } } };
      },
    });
    return results
      .filter((_, index) => index % 2 === 1)
      .map(
        ({ response }) =>
          response.kind === "done" && (response.page?.items[0] ?? response.value) === undefined,
      );
  },
  measures: {
    staleReads: {
      about: "the fraction of reads that miss the item",
      unit: "share",
      of: (misses) => estimateProportion(misses.filter(Boolean).length, misses.length),
    },
  },
};

const streamSettings = {
  share: share({ default: 0.5, meaning: "The quantile to report.", source }),
};

export const dynamodbStream: Model<typeof streamSettings, Float64Array> = {
  name: "dynamodb-stream",
  about: "a DynamoDB stream whose consumer polls like Lambda, with about 10 writes per second",
  usualSamples: 4_000,
  settings: streamSettings,
  measured: ["share"],
  run(_config, { samples, seed }) {
    const processedAt = new Map<string, number>();
    const results = runSteps({
      seed,
      system: {
        tables: [{ name: table, capacity, stream: { view: "keys-only" } }],
        consumers: [{ name: "consumer", table, zone: "a", kind: "broadcast" }],
      },
      count: samples,
      getStep: (id) => ({ wait: ms(100), request: createPut(id, itemBytes) }),
      observers: [
        {
          onNote(_from, fact, now) {
            if (fact.kind !== "stream-applied") return;
            for (const { key } of (fact as StreamApplied).records)
              processedAt.set(parseItemKey(key).partition, now);
          },
        },
      ],
    });
    return Float64Array.from(results, ({ sentAt }, id) => {
      return ((processedAt.get(createPut(id, itemBytes).key) ?? Infinity) - sentAt) / ms(1);
    });
  },
  measures: {
    lag: {
      about: "time from sending a write until the consumer has processed it, as a quantile",
      unit: "ms",
      of: (lags, config) => estimateQuantile(lags, config.share),
    },
  },
};
