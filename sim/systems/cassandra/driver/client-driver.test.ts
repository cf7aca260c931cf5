import test from "ava";
import type { ReportedOutcome } from "../../../client/driver.ts";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import { getReplicas } from "../placement.ts";
import { cassandra } from "../system.ts";
import { clientDriver } from "./client-driver.ts";
import type { DriverEffects, DriverSetup } from "./driver-state.ts";

/** Starts a driver whose nodes have all responded. The test delivers every further event. */
function startDriver(machines: number) {
  const { placements } = cassandra().deploy({ zones: [{ name: "a", machines }], clients: 1 });
  const setup = placements.find(({ role }) => role === clientDriver)!.setup as DriverSetup;
  const timers = new Map<string, readonly number[]>();
  const sent: { readonly to: Address; readonly kind: string }[] = [];
  let draws = 1;
  const partial: Partial<DriverEffects> = {
    send: (to, { kind }) => void sent.push({ to, kind }),
    setTimer: (timer, min, max) => void timers.set(timer, [min, max]),
    pick(count) {
      draws = (draws * 48_271) % 2_147_483_647;
      return draws % count;
    },
    mark() {},
    disconnect() {},
  };
  const effects = partial as DriverEffects;
  const at = 0 as LocalTime;
  const disk = { records: [], torn: undefined, restarted: false };
  const state = clientDriver.start("driver" as Address, setup, disk, at, effects);
  const handle = (event: object) => clientDriver.handle(state, { at, ...event } as never, effects);
  const receive = (from: string, message: object) => handle({ kind: "message", from, message });
  for (const node of setup.nodes) receive(node, { kind: "ring", ring: state.ring });
  let requests = 0;
  return {
    state,
    timers,
    sent,
    receive,
    fire: (timer: string) => handle({ kind: "timer", timer }),
    reset: (peer: Address) =>
      clientDriver.onDisconnect!(state, { kind: "disconnect", at, peer, reason: "reset" }, effects),
    /** Sends a read, reports the previous one's outcome, and returns the coordinator. */
    read(previous?: ReportedOutcome["kind"], isRetry = false): Address {
      const outcomes = previous ? [{ request: requests as RequestId, kind: previous, at }] : [];
      const retry = isRetry && { retryOf: requests };
      const report = { outcomes, sentAt: at };
      receive("client", { kind: "get", key: "k", request: ++requests, report, ...retry });
      return sent.at(-1)!.to;
    },
  };
}

test("the driver sends a request to a replica of its key, and a retry to another node", (t) => {
  const driver = startDriver(9);
  const coordinators = Array.from({ length: 50 }, () => driver.read("done"));
  t.deepEqual(new Set(coordinators), new Set(getReplicas(driver.state, "k")));
  for (let round = 0; round < 20; round++)
    t.not(driver.read("done"), driver.read("rejected", true));
});

test("a closed connection aborts the requests in flight, and reconnection backs off to 60 s", (t) => {
  const driver = startDriver(3);
  const node = driver.read();
  driver.reset(node);
  t.true(driver.sent.some(({ to, kind }) => to === "client" && kind === "failed"));
  t.false(driver.state.live.includes(node));
  const backoffs = Array.from({ length: 8 }, () => {
    const backoff = driver.timers.get(node)!;
    driver.fire(node);
    driver.reset(node);
    return backoff;
  });
  t.deepEqual(backoffs[1], [ms(1_700), ms(2_300)]);
  t.deepEqual([backoffs[0]![0], backoffs[7]![1]], [seconds(1), seconds(60)]);
});

test("only an UP event from the control node cuts the backoff short", (t) => {
  const driver = startDriver(3);
  const control = driver.state.controlNode!;
  const [node, other] = driver.state.live.filter((each) => each !== control) as [Address, Address];
  driver.reset(node);
  driver.fire(node);
  driver.reset(node);
  driver.receive(other, { kind: "node-up", node });
  t.deepEqual(driver.timers.get(node), [ms(1_700), ms(2_300)]);
  driver.receive(control, { kind: "node-up", node });
  t.deepEqual(driver.timers.get(node), [seconds(1), seconds(1)]);
});

test("the driver replaces a connection that has more than 256 orphans", (t) => {
  const driver = startDriver(1);
  for (let count = 0; count <= 256; count++) driver.read("time-out");
  t.is(driver.state.live.length, 1);
  t.is(driver.read("time-out"), "client" as Address);
});
