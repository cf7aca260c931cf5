/**
 * fast-check arbitraries for workloads: either explicit lists of requests, or parameters from which
 * a run draws its requests.
 */

import * as fc from "fast-check";
import { poisson } from "../../sim/client/workload/arrivals.ts";
import { zipf } from "../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../sim/client/workload/scripted-workload.ts";
import {
  type DrawnWorkload,
  openLoop,
  type RecordedWorkload,
} from "../../sim/client/workload/workload.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import type { Arbitrary } from "./arbitrary.ts";
import {
  type OperationClass,
  type OperationOptions,
  operationKeys,
  operations,
  singleItemClasses,
} from "./operations.ts";

/** Options for workloads that are explicit ("written") lists of requests. */
export interface ScriptedWorkloadOptions extends OperationOptions {
  /** The number of clients that send the requests. */
  readonly clients: number;
  /** All requests arrive before this time. */
  readonly duration: Duration;
  /** The maximum number of requests. Defaults to 60. */
  readonly maxRequests?: number;
}

/**
 * Generates explicit lists of timed requests. Each workload omits some operation classes entirely
 * (swarm testing: Groce et al., ISSTA 2012). Shrinks to fewer, earlier and simpler requests. Throws
 * a RangeError if there are no clients.
 */
export function scriptedWorkloads(options: ScriptedWorkloadOptions): Arbitrary<RecordedWorkload> {
  validateOptions("scriptedWorkloads", options, {
    ...operationKeys,
    clients: true,
    duration: true,
    maxRequests: true,
  });
  const { clients, duration, maxRequests = 60, ...operationOptions } = options;
  const { table } = options;
  if (!(clients >= 1)) throw new RangeError(`expected at least 1 client, got ${clients}`);
  return classSubsets(options).chain((classes) => {
    const request = fc.record({
      at: arrivalTimes(duration),
      client: fc.nat(clients - 1),
      call: operations({ ...operationOptions, classes }),
    });
    return fc
      .array(request, { maxLength: maxRequests, size: "max" })
      .map((requests) => scriptedWorkload(requests, table === undefined ? {} : { table }));
  });
}

/** Arrivals are uniform or in one of eight bursts, because concurrency exposes more bugs. */
const arrivalTimes = (duration: Duration): Arbitrary<number> =>
  fc.oneof(
    fc.nat(duration - 1),
    fc
      .tuple(fc.nat(7), fc.nat(burstLength))
      .map(([burstIndex, offset]) =>
        Math.min(duration - 1, Math.floor((burstIndex * duration) / 8) + offset),
      ),
  );

const burstLength = ms(20);

/** Options for workloads whose requests are drawn during the run. */
export interface RandomWorkloadOptions extends OperationOptions {
  /** Requests per second across all clients. Defaults to 10 to 200. */
  readonly perSecond?: { readonly min: number; readonly max: number };
}

/**
 * Generates workloads whose requests are drawn from the run's seed, with a random rate, operation
 * mix and key skew. These suit long runs, but individual requests cannot be shrunk.
 */
export function randomWorkloads(options: RandomWorkloadOptions = {}): Arbitrary<DrawnWorkload> {
  validateOptions("randomWorkloads", options, {
    ...operationKeys,
    perSecond: { min: true, max: true },
  });
  const { keys = 3, bytes = 100, table, perSecond = { min: 10, max: 200 } } = options;
  const mixes = classSubsets(options).chain((classes) =>
    fc.record(
      Object.fromEntries(classes.map((kind) => [kind, fc.integer({ min: 1, max: 10 })] as const)),
    ),
  );
  return fc
    .record({
      mix: mixes,
      perSecond: fc.integer(perSecond),
      strong: fc.integer({ min: 0, max: 4 }),
      unevenness: fc.integer({ min: 0, max: 3 }),
    })
    .map(({ mix, perSecond: rate, strong, unevenness }) =>
      openLoop({
        arrivals: poisson({ perSecond: rate }),
        mix,
        reads: { strong: strong / 4 },
        keys: zipf({ keys, exponent: unevenness / 2 }),
        valueBytes: bytes,
        ...(table === undefined ? {} : { table }),
      }),
    );
}

/** A non-empty subset of the operation classes. The others are omitted from the whole workload. */
const classSubsets = ({ classes = singleItemClasses }: OperationOptions) =>
  fc.noShrink(fc.subarray<OperationClass>([...classes], { minLength: 1 }));
