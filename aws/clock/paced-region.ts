/**
 * A simulated Region for programs that run in real time. Between calls, its clock advances at
 * wall-clock speed, and it never stays behind the wall clock. Calls return as soon as their result
 * is computed or, with `delaysResponses`, after their simulated latency.
 */

import { toMs } from "../../sim/kernel/time.ts";
import type { OpenRegion } from "../live/open-region.ts";
import type { RegionProcess } from "../live/region-process.ts";
import type { Account } from "../operations/account.ts";
import { type ApiResponse, call } from "../operations/call.ts";
import type { Region } from "../operations/region.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import { nextLoopTurn, nextTick, realNow, realSetTimeout } from "./real.ts";

export interface PacedRegion {
  /** @param caller replaces the account's Region and endpoint for this call */
  call(
    operation: string,
    input: unknown,
    caller?: Partial<Pick<Account, "region" | "endpoint" | "separatesRegions">>,
  ): Promise<ApiResponse>;
  /** Advances the simulated clock immediately. */
  skip(milliseconds: number): Promise<void>;
  /** Catches up with real time. A server calls this periodically to keep its calls fast. */
  catchUp(): void;
  /** Abandons the skips that are in progress. Pending calls still finish. */
  stop(): void;
  /** The interface through which the API layer sends requests to the Region. */
  readonly apiRegion: Region<RegionRequest>;
}

/**
 * After a long gap in real time, the simulation catches up in steps of this many milliseconds, so
 * that the process stays responsive.
 */
const maxStepMs = 60_000;
/** How many times the simulation may advance before the process reads its sockets again. */
const stepsPerLoopTurn = 32;

interface PacingOptions {
  readonly delaysResponses?: boolean;
  /** The value of `realNow` at the Region's current time. */
  readonly startedAt?: number;
  /** Replaces the Region's stream servers. */
  readonly readStream?: Region<never>["readStream"] | undefined;
}

export function paceRegion(
  region: OpenRegion,
  process: RegionProcess,
  account: Account,
  { delaysResponses = false, startedAt = realNow(), readStream }: PacingOptions = {},
): PacedRegion {
  const apiRegion = { ...region.createApiRegion(process), ...(readStream && { readStream }) };
  const simulatedMs = (): number => toMs(region.simulation.now);
  let pendingCalls = 0;
  let isAdvancing = false;
  let pendingSkips = 0;
  let isStopped = false;
  let lastRealTime = startedAt;
  /** The simulated time minus the real time, not counting the simulated latency of calls. */
  let clockOffsetMs = simulatedMs() - lastRealTime;

  const advanceToRealTime = (): void => {
    const now = realNow();
    const targetMs = Math.max(simulatedMs() + now - lastRealTime, now + clockOffsetMs);
    const until = Math.min(targetMs, simulatedMs() + maxStepMs);
    lastRealTime = now;
    while (region.advance(until));
  };

  /** Advances simulated time until every pending call has a response. */
  const advanceUntilIdle = async (): Promise<void> => {
    if (isAdvancing) return;
    isAdvancing = true;
    // The first turn of the event loop lets requests that arrived together run concurrently.
    for (let step = 0; ; step += 1) {
      await (step % stepsPerLoopTurn === 0 ? nextLoopTurn() : nextTick());
      if (pendingCalls === (isStopped ? pendingSkips : 0)) break;
      if (delaysResponses) {
        advanceToRealTime();
        await new Promise((resolve) => realSetTimeout(resolve, 1));
      } else if (!region.advance(simulatedMs() + maxStepMs)) await nextLoopTurn();
    }
    isAdvancing = false;
    lastRealTime = realNow();
  };

  const trackCall = async <Result>(work: () => Promise<Result>): Promise<Result> => {
    if (pendingCalls === 0) advanceToRealTime();
    pendingCalls += 1;
    try {
      const result = work();
      void advanceUntilIdle();
      return await result;
    } finally {
      pendingCalls -= 1;
    }
  };

  return {
    apiRegion,
    catchUp: () => {
      if (pendingCalls === 0) advanceToRealTime();
    },
    call: (operation, input, caller) =>
      trackCall(() => call(operation, input, apiRegion, { ...account, ...caller })),
    async skip(milliseconds) {
      pendingSkips += 1;
      await trackCall(() => apiRegion.wait(milliseconds));
      pendingSkips -= 1;
      if (!delaysResponses) clockOffsetMs += milliseconds;
    },
    stop() {
      isStopped = true;
    },
  };
}
