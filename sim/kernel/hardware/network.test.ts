import test from "ava";
import { constant, uniform } from "../random/distribution.ts";
import { createSimulation } from "../simulation.ts";
import {
  address,
  createFilterFault,
  createTestRole,
  listener,
  readEventLogs,
  simulate,
  type TestMessage,
} from "../sketch.test-helper.ts";
import { at, ms, seconds, us } from "../time.ts";

const b = address("b");
const numbers = (count: number): number[] => Array.from({ length: count }, (_, n) => n);

/** Sends `count` numbered messages to b at once. */
const burst = (count: number, bytes = 0) =>
  createTestRole({
    start: (effects) => {
      for (const n of numbers(count)) effects.send(b, { kind: "ping", n }, bytes);
    },
  });

const jittery = {
  withinZone: constant(ms(1)),
  acrossZones: uniform({ min: us(100), max: ms(50) }),
};

test("a message arrives after the delay of its link", (t) => {
  const role = listener();
  const simulation = simulate({ a: burst(1), b: role });
  simulation.runUntil(at(seconds(1)));
  t.deepEqual(readEventLogs(simulation, role), [["1 ping 0"]]);
});

test("each pair of zones has its own delay, in each direction", (t) => {
  const role = listener({
    handle: (_, _event, effects) => effects.send(address("a"), { kind: "back" }),
  });
  const home = listener({ start: (effects) => (effects.send(b, { kind: "there" }), []) });
  const network = {
    withinZone: constant(ms(1)),
    acrossZones: constant(ms(2)),
    pairs: { "zone-a>zone-b": constant(ms(7)) },
  };
  const simulation = simulate({ a: home, b: role }, { network });
  simulation.runUntil(at(seconds(1)));
  t.deepEqual(readEventLogs(simulation, home), [["9 back"]]);
});

test("messages on one link are delivered in order", (t) => {
  const role = listener();
  const simulation = simulate({ a: burst(200), b: role }, { network: jittery });
  simulation.runUntil(at(seconds(1)));
  const order = readEventLogs(simulation, role)[0]!.map((line) => line.split(" ping ")[1]);
  t.deepEqual(order, numbers(200).map(String));
});

test("a fault can reorder messages on one link", (t) => {
  const role = listener();
  const reordering = createFilterFault(0, 1_000, (_from, _to, verdict) => {
    verdict.unordered = true;
  });
  const options = { network: jittery, faults: [reordering] };
  const simulation = simulate({ a: burst(200), b: role }, options);
  simulation.runUntil(at(seconds(1)));
  const order = readEventLogs(simulation, role)[0]!.map((line) => Number(line.split(" ping ")[1]));
  t.notDeepEqual(order, numbers(200));
  t.deepEqual(
    order.toSorted((x, y) => x - y),
    numbers(200),
    "all arrive, in another order",
  );
});

test("messages are transmitted one at a time at the link's bandwidth", (t) => {
  const role = listener();
  const network = { ...jittery, acrossZones: constant(ms(1)), bandwidth: 1_000_000 };
  const simulation = simulate({ a: burst(3, 10_000), b: role }, { network });
  simulation.runUntil(at(seconds(1)));
  t.deepEqual(readEventLogs(simulation, role), [["11 ping 0", "21 ping 1", "31 ping 2"]]);
});

test("a message within one machine has no delay and bypasses faults", (t) => {
  const role = listener();
  const dropping = createFilterFault(0, 1_000, (_from, _to, verdict) => {
    verdict.drop = true;
  });
  const machine = { name: "m", zone: "z" };
  const place = { machine: "m", setup: undefined };
  const simulation = createSimulation({
    seed: 1,
    mode: "fast",
    network: jittery,
    machines: [machine],
    placements: [
      { ...place, address: address("a"), role: burst(1) },
      { ...place, address: b, role },
    ],
    faults: [dropping],
  });
  simulation.runUntil(at(seconds(1)));
  t.deepEqual(readEventLogs(simulation, role), [["0 ping 0"]]);
});

test("dropping a message does not change the delay of other messages", (t) => {
  const sparse = createTestRole({
    start: (effects) => effects.setTimer("next", ms(100), ms(100)),
    handle: (_, _event, effects) => {
      effects.send(b, { kind: "ping" });
      effects.setTimer("next", ms(100), ms(100));
    },
  });
  const arrivals = (faults: Parameters<typeof simulate>[1]): readonly string[] => {
    const role = listener();
    const simulation = simulate({ a: sparse, b: role }, { network: jittery, ...faults });
    simulation.runUntil(at(seconds(3)));
    return readEventLogs(simulation, role)[0]!;
  };
  const dropping = createFilterFault(450, 750, (_from, _to, verdict) => {
    verdict.drop = true;
  });
  const [clean, hurt] = [arrivals({}), arrivals({ faults: [dropping] })];
  t.is(hurt.length, clean.length - 3);
  t.deepEqual(hurt, [...clean.slice(0, 4), ...clean.slice(7)]);
});

test("overlapping faults add their delays and duplicates", (t) => {
  const role = listener();
  const slow = createFilterFault(0, 1_000, (_from, _to, verdict) => {
    verdict.delay = us(verdict.delay + 10_000);
    verdict.copies++;
  });
  const simulation = simulate({ a: burst(1), b: role }, { faults: [slow, slow] });
  simulation.runUntil(at(seconds(1)));
  t.deepEqual(readEventLogs(simulation, role), [["21 ping 0", "21 ping 0", "21 ping 0"]]);
});

test("every sent or duplicated message is delivered, dropped or in flight", (t) => {
  const chatter = createTestRole({
    start: (effects, _disk, self) => {
      const peer = self === "a" ? b : address("a");
      for (const n of numbers(20)) effects.send(peer, { kind: "ping", n });
    },
    handle: (_, event, effects) => {
      if (event.kind === "message") effects.send(event.from, event.message as TestMessage);
    },
  });
  const rough = createFilterFault(0, 900, (_from, _to, verdict, random) => {
    verdict.drop = random.below(100) < 5;
    verdict.copies = random.below(100) < 5 ? 1 : 0;
  });
  const options = { network: jittery, faults: [rough] };
  const simulation = simulate({ a: chatter, b: chatter }, options);
  for (let time = 1; time <= 100; time++) {
    simulation.runUntil(at(ms(time * 10)));
    const { sent, copied, delivered, dropped, inFlight } = simulation.world.traffic();
    t.is(sent + copied, delivered + dropped + inFlight, `after ${time * 10} ms`);
  }
  const { copied, dropped } = simulation.world.traffic();
  t.true(copied > 5 && dropped > 5);
});

test("sending to an unknown address is reported as a bug in the sender", (t) => {
  const lost = createTestRole({ start: (effects) => effects.send(address("x"), { kind: "ping" }) });
  const error = t.throws(() => simulate({ a: lost }).runUntil(at(ms(1))));
  t.is(error?.message, 'a sent a message to "x", but no role has that address');
});
