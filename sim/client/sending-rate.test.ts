import test from "ava";
import { type LocalTime, seconds } from "../kernel/time.ts";
import { adaptSendingRate, type SendingRate, takeToken } from "./sending-rate.ts";

const time = (second: number): LocalTime => seconds(second) as unknown as LocalTime;

/** Simulates 100 successful requests per second over the interval. */
function served(from: number, until: number, known?: SendingRate): SendingRate | undefined {
  let rate = known;
  for (let at = from; at < until; at += 0.01) rate = adaptSendingRate(rate, false, time(at));
  return rate;
}

test("there is no limit before a throttling error, and then the limit is 70% of the rate", (t) => {
  const rate = served(10, 15)!;
  t.is(takeToken(rate, time(15)), undefined);
  t.true(Math.abs(rate.measured - 100) < 5, `${rate.measured}`);
  const throttled = adaptSendingRate(rate, true, time(15));
  t.true(Math.abs(throttled.fill - 70) < 4, `${throttled.fill}`);
  let sent = 0;
  while (takeToken(throttled, time(15)) === undefined) sent += 1;
  t.true(sent <= 71, `${sent} at once`);
  const wait = takeToken(throttled, time(15))!;
  t.true(wait > 0 && wait < seconds(0.02), `${wait}`);
  t.is(takeToken(throttled, time(15.1)), undefined);
});

test("the rate recovers to where it was throttled and then exceeds it", (t) => {
  const throttled = adaptSendingRate(served(10, 15), true, time(15));
  const soon = served(15, 16, throttled)!.fill;
  t.true(soon > 75 && soon < 100, `${soon}`);
  t.true(served(16, 24, throttled)!.fill > 105);
});
