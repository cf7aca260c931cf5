import test from "ava";
import type { LocalTime } from "../../../kernel/time.ts";
import {
  enqueueRequest,
  type QueuedRequest,
  type RequestQueueState,
  rejectTimedOutRequests,
} from "./request-queue.ts";

/** Each request's ID is the time at which it was queued. Those up to 20 time out. */
function expire(times: readonly number[]) {
  const setup = { config: { serverSelectionTimeout: 100 } };
  const state = { setup, waiting: [] } as unknown as RequestQueueState;
  const rejected: number[] = [];
  const send = (_: string, { request }: { request: number }) => rejected.push(request);
  const effects = { send, setTimer: () => undefined } as never;
  for (const since of times)
    enqueueRequest(state, { since, request: { request: since } } as QueuedRequest, effects);
  rejectTimedOutRequests(state, 120 as LocalTime, effects);
  return { rejected, waiting: state.waiting.map(({ since }) => since) };
}

test("exactly the timed-out requests are rejected, even after the clock has jumped back", (t) => {
  t.deepEqual(expire([10, 20, 21, 30]), { rejected: [10, 20], waiting: [21, 30] });
  t.deepEqual(expire([10, 21, 20, 30]), { rejected: [10, 20], waiting: [21, 30] });
});
