/**
 * A simulated Region for programs that run in real time. Between calls, its clock advances at
 * wall-clock speed. Calls return as soon as their result is computed or, with `asDue`, after their
 * simulated latency.
 */

import { toMs } from "../../sim/kernel/time.ts";
import type { OpenRegion, RegionProcess } from "../live/open-region.ts";
import type { Account } from "../operations/account.ts";
import { type ApiResponse, call } from "../operations/call.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import type { Region } from "../region.ts";
import { nextLoopTurn, realNow, realSetTimeout } from "./real.ts";

export interface PacedRegion {
  call(operation: string, input: unknown): Promise<ApiResponse>;
  /** Advances the simulated clock immediately. */
  skip(milliseconds: number): Promise<void>;
  /**
   * Catches up with real time. A server calls this periodically, so that the next call does not
   * have to.
   */
  keepUp(): void;
  /** The interface through which the API layer sends requests to the Region. */
  readonly front: Region<RegionRequest>;
}

/**
 * A longer gap in real time, such as a laptop's sleep, advances the simulation by only this many
 * milliseconds.
 */
const maxCatchUpMs = 60_000;

export function paceRegion(
  region: OpenRegion,
  process: RegionProcess,
  account: Account,
  { asDue = false }: { readonly asDue?: boolean } = {},
): PacedRegion {
  const front = region.front(process);
  const simulatedMs = (): number => toMs(region.simulation.now);
  let pendingCalls = 0;
  let isAdvancing = false;
  let lastRealTime = realNow();

  const keepUp = (): void => {
    const now = realNow();
    const elapsed = Math.min(now - lastRealTime, maxCatchUpMs);
    lastRealTime = now;
    const until = simulatedMs() + elapsed;
    while (region.advance(until));
  };

  /** Advances simulated time until every pending call has a response. */
  const advanceUntilIdle = async (): Promise<void> => {
    if (isAdvancing) return;
    isAdvancing = true;
    for (;;) {
      await nextLoopTurn();
      if (pendingCalls === 0) break;
      if (!asDue) region.advance(simulatedMs() + 60_000);
      else {
        keepUp();
        await new Promise((resolve) => realSetTimeout(resolve, 1));
      }
    }
    isAdvancing = false;
    lastRealTime = realNow();
  };

  const trackCall = async <Result>(work: () => Promise<Result>): Promise<Result> => {
    if (pendingCalls === 0) keepUp();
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
    front,
    keepUp: () => {
      if (pendingCalls === 0) keepUp();
    },
    call: (operation, input) => trackCall(() => call(operation, input, front, account)),
    skip: (milliseconds) => trackCall(() => front.wait(milliseconds)),
  };
}
