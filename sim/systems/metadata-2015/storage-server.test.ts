import test from "ava";
import { cut } from "../../faults/cut.ts";
import { ms, seconds } from "../../kernel/time.ts";
import { countMark, runFleet, statesOf } from "./fleet.test-helper.ts";

const apart = (from: number, until: number) =>
  cut({ groups: [["metadata"], ["a"]], from: seconds(from), until: seconds(until) });

test("in a healthy fleet, every server keeps its lease without retries", (t) => {
  const simulation = runFleet(seconds(60), { servers: 5, mode: "check" });
  t.is(countMark(simulation, "left-service"), 0);
  t.is(countMark(simulation, "not-in-time"), 0);
  for (const { serving, asks } of statesOf(simulation)) {
    t.true(serving);
    // The first request comes within 10 s, then one every 9 to 11 s.
    t.true(asks >= 5 && asks <= 7, `${asks} questions in 60 s`);
  }
});

test("a lease starts when the request is sent, not when the response arrives", (t) => {
  const [server] = statesOf(runFleet(seconds(12), { servers: 1, config: { renewal: seconds(5) } }));
  const asked = server!.leaseEnd - seconds(15);
  t.is(server!.asked[Math.floor(asked / 1_000_000)], 1);
  t.true(asked < seconds(12));
});

test("a broken connection is detected after a second, and every server sends a request immediately", (t) => {
  const simulation = runFleet(ms(21_600), { servers: 5, faults: [apart(20, 22)] });
  t.is(countMark(simulation, "connection-lost"), 5);
  for (const { asked } of statesOf(simulation)) t.true((asked[21] ?? 0) > 0);
});

test("a timed-out request is retried immediately until it gets a response", (t) => {
  const simulation = runFleet(seconds(30), { servers: 1, faults: [apart(12, 27)] });
  const [server] = statesOf(simulation);
  // During the 15 s outage, apart from the remainder of a lease, there is one request per second.
  t.deepEqual(
    server!.asked.slice(14, 26),
    Array.from({ length: 12 }, () => 1),
  );
  t.is(
    server!.answered.slice(14, 26).reduce((sum, count) => sum + count, 0),
    0,
  );
  t.is(
    server!.answered.slice(26).reduce((sum, count) => sum + count, 0),
    1,
  );
});

test("a server leaves service when its lease ends and returns when it gets a response", (t) => {
  const [server] = statesOf(runFleet(seconds(60), { servers: 1, faults: [apart(12, 40)] }));
  t.is(server!.absences.length, 1);
  const { from, until } = server!.absences[0]!;
  // Its last request was at most 11 s before the network partition, and its lease lasts 15 s from
  // then.
  t.true(from > seconds(15) && from <= seconds(27), `left at ${from} µs`);
  // It retries every second. The first request after the network partition gets a response 202 ms
  // later.
  t.true(until !== undefined && until > seconds(40) && until < ms(41_300), `back at ${until} µs`);
});

test("with backoff, a server that gets no response retries less and less often", (t) => {
  const config = { backOff: true };
  const faults = [apart(12, 300)];
  const [eager] = statesOf(runFleet(seconds(300), { servers: 1, faults }));
  const [patient] = statesOf(runFleet(seconds(300), { servers: 1, config, faults }));
  t.true(eager!.asks > 270, `${eager!.asks} questions`);
  // Backoffs of 0 to 30 s plus a 1 s timeout give about one request per 16 s, and a few more at the
  // start.
  t.true(patient!.asks < 40, `${patient!.asks} questions`);
});

test("a late response is ignored", (t) => {
  const simulation = runFleet(seconds(60), { servers: 1, config: { timeLimit: ms(150) } });
  t.true(countMark(simulation, "late-answer") > 0);
  t.is(countMark(simulation, "left-service"), 1);
  t.false(statesOf(simulation)[0]!.serving);
});
