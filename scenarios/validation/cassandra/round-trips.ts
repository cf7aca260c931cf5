import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { Request, RequestId } from "../../../sim/parts/requests/operation.ts";
import { choice, type Values } from "../../../sim/parts/settings/setting.ts";
import { type WriteLevel, writeLevels } from "../../../sim/systems/cassandra/levels.ts";
import { estimateMean } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";
import type { ScheduledRequest } from "./client.ts";
import { nodeDelay, runNodes } from "./run.ts";

const source = "cassandra.yaml, paxos_variant";

type RequestKind = "write" | "refused-write" | "read";

const settings = {
  variant: choice<"v1" | "v2">({
    default: "v1",
    words: ["v1", "v2"],
    meaning: "paxos_variant.",
    source,
  }),
  asked: choice<RequestKind>({
    default: "write",
    words: ["write", "refused-write", "read"],
    meaning:
      "The request to measure: a write whose condition is true, a write whose condition is false, or a SERIAL read.",
    source,
  }),
  level: choice<WriteLevel>({
    default: "QUORUM",
    words: writeLevels,
    meaning: "Consistency level of the write: how many replicas must acknowledge the Paxos commit.",
    source,
  }),
};

type Config = Values<typeof settings>;

const requestSpacing = ms(100);

/**
 * Counts the round trips of sequential lightweight transactions whose coordinator is also a
 * replica.
 */
export const roundTrips: Model<typeof settings, Float64Array> = {
  name: "lightweight-transactions",
  about: "Cassandra lightweight transactions, one at a time, on three nodes",
  usualSamples: 50,
  settings,
  measured: [],
  run: measureRoundTrips,
  measures: {
    roundTrips: { about: "mean number of round trips between nodes", unit: "", of: estimateMean },
  },
};

/** Returns each request's latency in round trips, or no values if any response is unexpected. */
function measureRoundTrips(
  { variant, asked: requestKind, level }: Config,
  { samples, seed }: SampleOptions,
): Float64Array {
  const responses = runNodes({
    seed,
    nodes: 3,
    changes: { paxosVariant: variant },
    until: (seconds(1) + 2 * samples * requestSpacing) as Duration,
    steps: ([to]) =>
      Array.from({ length: 2 * samples }, (_, index): ScheduledRequest => {
        const request = index as RequestId;
        // Each key gets two requests: a plain put of the value 1, and then the request to measure.
        const key = `key-${index >> 1}`;
        const setupPut = { kind: "put", request, key, value: 1, bytes: 10 } as const;
        const isSetupPut = index % 2 === 0;
        return {
          at: (seconds(1) + index * requestSpacing) as Duration,
          to: to!,
          request: isSetupPut
            ? { ...setupPut, condition: undefined, consistency: "ALL" }
            : buildRequest(requestKind, { request, key, consistency: level }),
        };
      }),
  });
  const expected = requestKind === "refused-write" ? "rejected" : "done";
  const measured = Array.from({ length: samples }, (_, index) =>
    responses.get((2 * index + 1) as RequestId),
  );
  if (measured.some((each) => each?.response.kind !== expected)) return new Float64Array();
  return Float64Array.from(measured, (each) => each!.took / (2 * nodeDelay));
}

function buildRequest(
  requestKind: RequestKind,
  base: { readonly request: RequestId; readonly key: string; readonly consistency: WriteLevel },
): Request {
  if (requestKind === "read") return { ...base, kind: "get", consistency: "SERIAL" };
  const value = requestKind === "write" ? 1 : 2;
  return { ...base, kind: "put", value: 3, bytes: 10, condition: { kind: "equals", value } };
}
