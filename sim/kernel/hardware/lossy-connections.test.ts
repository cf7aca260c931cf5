import test from "ava";
import type { Fault } from "../fault.ts";
import { constant } from "../random/distribution.ts";
import { createStreams } from "../random/random.ts";
import {
  address,
  createFilterFault,
  createTestRole,
  fault,
  simulate,
} from "../sketch.test-helper.ts";
import { at, ms, seconds, us } from "../time.ts";
import type { NetworkSpec } from "../topology.ts";

const lossUntil = (share: number, until: number): Fault =>
  createFilterFault(0, until, (_from, _to, verdict, random) => {
    verdict.isLossy = true;
    verdict.drop = random.below(1_000) < 1_000 * share;
  });

interface Traffic {
  readonly rate?: number;
  readonly bytes?: number;
  readonly hasResponse?: boolean;
  readonly network?: Partial<NetworkSpec>;
}

/** Sends numbered messages at random times for 30 s. Every fifth one has the kind "rare". */
function run(
  seed: number,
  faults: readonly Fault[],
  { rate = 20, bytes = 1_000, hasResponse, network }: Traffic = {},
) {
  const random = createStreams(seed)("arrivals");
  const times = Array.from({ length: 30 * rate }, () => random.below(seconds(30))).sort(
    (one, other) => one - other,
  );
  const completed: { n: number; at: number }[] = [];
  let sent = 0;
  const a = createTestRole({
    start: (effects) => effects.setTimer("send", us(times[0]!), us(times[0]!)),
    handle(_state, event, effects) {
      if (event.kind === "message")
        return void completed.push({ n: event.message.n!, at: event.at });
      // The model adds 100 bytes of headers.
      effects.send(address("b"), { kind: sent % 5 ? "usual" : "rare", n: sent++ }, bytes - 100);
      if (sent === times.length) return;
      const wait = us(times[sent]! - event.at);
      effects.setTimer("send", wait, wait);
    },
  });
  const b = createTestRole({
    handle(_state, event, effects) {
      if (event.kind !== "message") return;
      if (hasResponse) effects.send(address("a"), event.message);
      else completed.push({ n: event.message.n!, at: event.at });
    },
  });
  const delay = constant(us(200));
  const simulation = simulate(
    { a, b },
    {
      seed,
      faults,
      network: { withinZone: delay, acrossZones: delay, connections: {}, ...network },
    },
  );
  simulation.runUntil(at(seconds(200)));
  const latencies = completed.map((each) => each.at - times[each.n]!);
  return { times, completed, latencies, traffic: simulation.world.traffic() };
}

const seeds = Array.from({ length: 60 }, (_, index) => index + 1);
const limits = [ms(100), ms(500), seconds(2)];

/**
 * Measured on Linux with CUBIC and TCP_NODELAY, over 60 loopback connections with an MTU of 1,500, while
 * nftables dropped packets for 30 s. The columns are the loss, the messages per second, their size,
 * whether each gets a response of 100 bytes, and the shares that took longer than the `limits`.
 */
const measurements = [
  [0.05, 2, 1000, true, [0.08, 0.003, 0.0]],
  [0.05, 20, 100, true, [0.04, 0.002, 0.0]],
  [0.05, 20, 1000, true, [0.039, 0.002, 0.0]],
  [0.05, 20, 1000, false, [0.025, 0.001, 0.0]],
  [0.05, 100, 100, true, [0.075, 0.003, 0.0]],
  [0.1, 2, 1000, true, [0.174, 0.006, 0.0]],
  [0.1, 20, 100, true, [0.139, 0.017, 0.001]],
  [0.1, 20, 1000, true, [0.142, 0.019, 0.001]],
  [0.1, 20, 1000, false, [0.144, 0.057, 0.021]],
  [0.1, 100, 100, true, [0.286, 0.044, 0.003]],
  [0.2, 2, 1000, true, [0.404, 0.089, 0.004]],
  [0.2, 20, 100, true, [0.516, 0.184, 0.052]],
  [0.2, 20, 1000, true, [0.58, 0.269, 0.08]],
  [0.2, 20, 1000, false, [0.866, 0.792, 0.661]],
  [0.2, 100, 100, true, [0.75, 0.36, 0.077]],
  [0.3, 2, 1000, true, [0.658, 0.376, 0.137]],
  [0.3, 20, 100, true, [0.868, 0.616, 0.281]],
  [0.3, 20, 1000, true, [0.967, 0.905, 0.762]],
  [0.3, 20, 1000, false, [0.978, 0.964, 0.935]],
  [0.3, 100, 100, true, [0.985, 0.932, 0.787]],
] as const;

/** With small requests, the model collapses at a somewhat lower loss than Linux does. */
const knownTooSlow = ["0.2 100 100", "0.3 20 100"];

for (const [loss, rate, bytes, hasResponse, real] of measurements) {
  const kind = hasResponse ? "requests" : "one-way messages";
  test(`latency against Linux: ${100 * loss}% loss, ${rate} ${kind} of ${bytes} bytes per second [slow]`, (t) => {
    const latencies = seeds.flatMap(
      (seed) => run(seed, [lossUntil(loss, 30_000)], { rate, bytes, hasResponse }).latencies,
    );
    const model = limits.map(
      (limit) => latencies.filter((each) => each > limit).length / latencies.length,
    );
    const errors = real.map((share, index) => (model[index]! - share) / Math.max(0.05, share / 4));
    t.true(Math.min(...errors) >= -1, `too fast: ${model}`);
    t.is(Math.max(...errors) > 1, knownTooSlow.includes(`${loss} ${rate} ${bytes}`), `${model}`);
  });
}

test("messages arrive once and in order, and a stall lasts at most twice as long as the loss", (t) => {
  for (const seed of seeds) {
    const { times, completed } = run(seed, [lossUntil(seed / 75, 10_000)], { bytes: 100 * seed });
    t.deepEqual(
      completed.map(({ n }) => n),
      [...times.keys()],
    );
    t.true(completed.every((each) => each.at <= Math.max(ms(20_400), times[each.n]! + ms(1))));
  }
});

test("a connection that breaks during the loss accounts for every message, and recovers", (t) => {
  const breaks = [
    fault(
      4_000,
      5_000,
      (it) => it.kill("on-b"),
      (it) => it.endKill("on-b"),
    ),
    fault(
      4_000,
      12_000,
      (it) => it.crash("on-b"),
      (it) => it.restart("on-b"),
    ),
    createFilterFault(4_000, 8_000, (_from, _to, verdict) => {
      verdict.reset = true;
    }),
  ];
  for (const seed of seeds) {
    const network = { connections: seed % 2 ? {} : { timeout: seconds(1) } };
    const faults = [lossUntil(0.3, 10_000), breaks[seed % breaks.length]!];
    const { completed, traffic } = run(seed, faults, { network, hasResponse: true });
    t.true(completed.every(({ n }, index) => n > (completed[index - 1]?.n ?? -1)));
    t.is(completed.at(-1)!.n, 599);
    t.is(traffic.delivered + traffic.dropped, traffic.sent);
  }
});

test("a message does not escape a fault for its kind by sharing a packet", (t) => {
  const block = createFilterFault(5_000, 20_000, (_from, _to, verdict, _random, _now, kind) => {
    verdict.drop = kind === "rare";
  });
  for (const seed of seeds) {
    const { completed } = run(seed, [lossUntil(0.3, 30_000), { ...block, message: "rare" }], {
      bytes: 100,
    });
    t.false(
      completed.some((each) => each.n % 5 === 0 && each.at < seconds(20) && each.at > seconds(15)),
    );
  }
});

test("heavy loss shrinks the congestion window until messages queue up", (t) => {
  t.true(Math.max(...run(1, [lossUntil(0.2, 30_000)], { rate: 100 }).latencies) > seconds(10));
});
