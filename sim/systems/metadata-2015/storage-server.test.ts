import test from "ava";
import { networkPartition } from "../../faults/cut.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { ms, seconds } from "../../kernel/time.ts";
import type { Request, RequestId } from "../../parts/requests/operation.ts";
import { countMark, runFleet, statesOf } from "./fleet.test-helper.ts";
import { configure } from "./settings.ts";
import { createServerState, type ServerState } from "./state.ts";
import { serveItemRequest } from "./storage-server.ts";

const apart = (from: number, until: number) =>
  networkPartition({ groups: [["metadata"], ["a"]], from: seconds(from), until: seconds(until) });

test("in a healthy fleet, every server keeps its lease without retries", (t) => {
  const simulation = runFleet(seconds(60), { servers: 5, mode: "check" });
  t.is(countMark(simulation, "left-service"), 0);
  t.is(countMark(simulation, "not-in-time"), 0);
  for (const { serving, requestCount } of statesOf(simulation)) {
    t.true(serving);
    // The first request comes within 10 s, then one every 9 to 11 s.
    t.true(requestCount >= 5 && requestCount <= 7, `${requestCount} questions in 60 s`);
  }
});

test("a lease starts when the request is sent, not when the response arrives", (t) => {
  const [server] = statesOf(
    runFleet(seconds(12), { servers: 1, config: { renewalInterval: seconds(5) } }),
  );
  const requestsPerSecond = server!.leaseEnd - seconds(15);
  t.is(server!.requestsPerSecond[Math.floor(requestsPerSecond / 1_000_000)], 1);
  t.true(requestsPerSecond < seconds(12));
});

test("a broken connection is detected after a second, and every server sends a request immediately", (t) => {
  const simulation = runFleet(ms(21_600), { servers: 5, faults: [apart(20, 22)] });
  t.is(countMark(simulation, "connection-lost"), 5);
  for (const { requestsPerSecond } of statesOf(simulation))
    t.true((requestsPerSecond[21] ?? 0) > 0);
});

test("a timed-out request is retried immediately until it gets a response", (t) => {
  const simulation = runFleet(seconds(30), { servers: 1, faults: [apart(12, 27)] });
  const [server] = statesOf(simulation);
  // During the 15 s outage, apart from the remainder of a lease, there is one request per second.
  t.deepEqual(
    server!.requestsPerSecond.slice(14, 26),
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
  const config = { retryBackoff: true };
  const faults = [apart(12, 300)];
  const [eager] = statesOf(runFleet(seconds(300), { servers: 1, faults }));
  const [patient] = statesOf(runFleet(seconds(300), { servers: 1, config, faults }));
  t.true(eager!.requestCount > 270, `${eager!.requestCount} questions`);
  // Backoffs of 0 to 30 s plus a 1 s timeout give about one request per 16 s, and a few more at the
  // start.
  t.true(patient!.requestCount < 40, `${patient!.requestCount} questions`);
});

test("a late response is ignored", (t) => {
  const simulation = runFleet(seconds(60), {
    servers: 1,
    config: { membershipRequestTimeout: ms(150) },
  });
  t.true(countMark(simulation, "late-answer") > 0);
  t.is(countMark(simulation, "left-service"), 1);
  t.false(statesOf(simulation)[0]!.serving);
});

const now = 1_000 as LocalTime;
const request = 1 as RequestId;
const put = { kind: "put", request, key: "k", value: 7, bytes: 900, condition: undefined } as const;
const get = { kind: "get", request, key: "k", consistency: "strong" } as const;

function serving(changes: Partial<ServerState> = {}): ServerState {
  const setup = { index: 0, service: "metadata" as Address, config: configure() };
  return Object.assign(createServerState(setup, now), { leaseEnd: 2_000 as LocalTime }, changes);
}

const answers = (state: ServerState, ...requests: readonly Request[]) =>
  requests.map((each) => serveItemRequest(state, each, now));

test("a put item can be read, and a deleted item is gone", (t) => {
  const remove = { kind: "delete", request, key: "k", condition: undefined } as const;
  t.deepEqual(answers(serving(), get, put, get, remove, get), [
    { kind: "done", request, value: undefined, version: 0, units: 1 },
    { kind: "done", request, value: 7, version: 1, units: 1 },
    { kind: "done", request, value: 7, version: 1, units: 1 },
    { kind: "done", request, value: undefined, version: 2, units: 1 },
    { kind: "done", request, value: undefined, version: 0, units: 1 },
  ]);
});

test("a write with a false condition changes nothing", (t) => {
  const onlyNew = { ...put, value: 8, condition: { kind: "absent" } } as const;
  const [, refused, read] = answers(serving(), put, onlyNew, get);
  t.like(refused, { kind: "rejected", reason: "condition-failed" });
  t.like(read, { kind: "done", value: 7 });
});

test("an update adds to a number and is rejected for a string", (t) => {
  const add = {
    kind: "update",
    request,
    key: "k",
    add: 3,
    bytes: 900,
    condition: undefined,
  } as const;
  const [first, second, , third] = answers(serving(), add, add, { ...put, value: "text" }, add);
  t.like(first, { kind: "done", value: 3 });
  t.like(second, { kind: "done", value: 6 });
  t.like(third, { kind: "rejected", reason: "unsupported" });
});

test("every request is rejected while out of service, starting the instant the lease ends", (t) => {
  const refusal = { kind: "rejected", request, reason: "out-of-service" } as const;
  t.deepEqual(answers(serving({ serving: false }), get, put), [refusal, refusal]);
  t.deepEqual(answers(serving({ leaseEnd: now }), get, put), [refusal, refusal]);
});
