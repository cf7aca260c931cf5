/** Records what the history does not show about throttling: the limits, GSI updates and splits. */

import type { Completed } from "../../../../sim/client/facts.ts";
import type { World } from "../../../../sim/kernel/observer.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Throttle } from "../../../../sim/parts/requests/operation.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import type { RouterState } from "../../../../sim/systems/dynamodb/request-path/state.ts";
import { transactionCoordinator } from "../../../../sim/systems/dynamodb/transactions/coordinator.ts";
import type { Recorder } from "../../../contracts/system-checks.ts";
import { listBurstFacts } from "../demand/burst-facts.ts";
import { LimitSamples } from "../demand/limit-samples.ts";
import { listSplitFacts } from "../demand/split-facts.ts";
import {
  type ExceededLimit,
  listThrottlingFacts,
  parseThrottle,
  type ThrottlingLog,
} from "../demand/throttling-facts.ts";
import { coordinatorSteps, TransactionThrottles } from "../demand/transaction-throttles.ts";
import { BucketHistory } from "./bucket-history.ts";

/** A limit that keeps throttling is read only this often, in µs. */
const samplePeriod = 10_000_000;

const replicaSteps = subscribe(replica, { receives: ["rejected"], marks: ["split-applied"] });
const routerSteps = subscribe(requestRouter, { marks: ["table-throttled"] });

/** A longer pause, in µs, ends a period of fallback throttling. */
const maxFallbackPause = 1_000_000;

function recordFallbacks(
  { fallbacks }: ThrottlingLog,
  { admission }: RouterState,
  clock: number,
  now: number,
): void {
  for (const [table, { unanswered }] of admission.tables) {
    if (unanswered === undefined || clock - unanswered < admission.config.tokenRequestTimeout)
      continue;
    const periods = fallbacks.get(table) ?? [];
    fallbacks.set(table, periods);
    const last = periods.at(-1);
    if (last !== undefined && now - last.until <= maxFallbackPause) last.until = now;
    else periods.push({ from: now, until: now });
  }
}

/** Reports `splits`, the number of partition splits, if there were any. */
export function recordThrottling(loadEnds: number): Recorder {
  const log: ThrottlingLog = {
    loadEnds,
    limits: new Map(),
    limitsByAttempt: new Map(),
    fallbacks: new Map(),
    splits: new Map(),
    transactions: new TransactionThrottles(),
  };
  const history = new BucketHistory();
  const samples = new LimitSamples(history);
  const sampledAt = new Map<ExceededLimit, number>();
  /** `onNote` receives no world, so it uses the one from the latest step. */
  let world: World | undefined;
  /** A mark is reported before the step that emitted it, and only the step names the partition. */
  let isSplitStep = false;
  let isThrottlingStep = false;

  /** Returns the limit that throttled, and samples its capacity if a sample is due. */
  function recordThrottle(throttle: Throttle, now: number): ExceededLimit {
    const parsed = parseThrottle(throttle);
    const { id, table, partition, access } = parsed;
    if (!log.limits.has(id)) log.limits.set(id, { ...parsed, capacities: [] });
    const limit = log.limits.get(id)!;
    if (world === undefined || now - (sampledAt.get(limit) ?? -samplePeriod) < samplePeriod)
      return limit;
    sampledAt.set(limit, now);
    samples.sample(now, world);
    const capacity =
      partition === undefined
        ? samples.findTableLimit(table, access, now)
        : samples.findPartitionLimit(partition, access, now);
    if (capacity !== undefined) limit.capacities.push(capacity);
    return limit;
  }

  return {
    observer: {
      watches: [replica, requestRouter, transactionCoordinator, ...history.observer.watches],
      subscriptions: [
        replicaSteps,
        routerSteps,
        coordinatorSteps,
        ...history.observer.subscriptions,
      ],
      onStep(step, current) {
        const router = step.by(requestRouter)?.actor;
        if (router !== undefined) {
          if (isThrottlingStep) recordFallbacks(log, router.state, router.clock, current.now);
          isThrottlingStep = false;
          return;
        }
        const coordinatorStep = step.by(transactionCoordinator);
        if (coordinatorStep !== undefined) {
          const throttle = log.transactions.onStep(coordinatorStep);
          if (throttle !== undefined) recordThrottle(throttle, current.now);
          return;
        }
        const roleStep = step.by(replica);
        if (roleStep === undefined) return history.observer.onStep(step);
        world = current;
        const { actor, event } = roleStep;
        const { now } = current;
        // The requests that a replica sends to routers are GSI updates.
        const message = event?.kind === "message" ? event.message : undefined;
        if (message?.kind === "rejected" && message.throttle !== undefined) {
          const limit = recordThrottle(message.throttle, now);
          const { from = now, attempts = 0 } = limit.indexUpdates ?? {};
          limit.indexUpdates = { from, until: now, attempts: attempts + 1 };
        }
        if (!isSplitStep) return;
        isSplitStep = false;
        const { setup, children = [] } = actor.state;
        for (const { partition: id } of children) {
          if (!log.splits.has(id)) log.splits.set(id, { table: setup.table ?? "", at: now });
        }
      },
      onNote(_from, fact, now) {
        const throttle = fact.kind === "completed" ? (fact as Completed).throttle : undefined;
        if (throttle !== undefined) recordThrottle(throttle, now);
      },
      onMark(_from, name) {
        if (name === "split-applied") isSplitStep = true;
        else if (name === "table-throttled") isThrottlingStep = true;
      },
    },
    measures: () =>
      log.splits.size === 0 ? {} : { splits: { value: log.splits.size, unit: "count" } },
    listAffected: () => ({ limits: log.limitsByAttempt }),
    facts: (run) => ({
      throttling: listThrottlingFacts(log, run),
      bursts: listBurstFacts(log, samples, run),
      splits: listSplitFacts(log, run),
    }),
  };
}
