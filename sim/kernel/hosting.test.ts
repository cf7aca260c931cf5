import test from "ava";
import { InvariantViolation } from "./assert.ts";
import {
  createScriptedRole,
  guest,
  guestAddress,
  hostGuest,
  readGuestLog,
  simulateHosting,
} from "./hosting.test-helper.ts";
import type { Step } from "./observer.ts";
import { constant } from "./random/distribution.ts";
import type { Role } from "./role.ts";
import { address, createTestRole, simulate, type TestMessage } from "./sketch.test-helper.ts";
import { at, ms } from "./time.ts";
import { formatTraceRecord } from "./trace/trace-text.ts";

const say =
  (kind: string, n?: number) =>
  (effects: Parameters<typeof hostGuest>[0]): void =>
    effects.send(guestAddress, n === undefined ? { kind } : { kind, n });

test("a hosted role starts in its own event, at the same instant and after events already queued", (t) => {
  const host = createScriptedRole({
    5: (effects) => {
      hostGuest(effects);
      effects.send(guestAddress, { kind: "hello" });
      effects.mark("hosted");
    },
  });
  const simulation = simulateHosting({ a: host }, 10, { keepTrace: true });
  t.deepEqual([...simulation.trace!.records()].map(formatTraceRecord), [
    "0.000 ms  a  start as host  (event 0)",
    "5.000 ms  a  timer 5  (event 1, after 0)",
    "5.000 ms  a  mark hosted  (after 1)",
    "5.000 ms  g  start as guest  (event 2, after 1)",
    "5.000 ms  g  hello from a  (event 3, after 1)",
  ]);
  t.deepEqual(readGuestLog(simulation), ["start anew with ", "5 hello"]);
  t.is(simulation.world.at(guestAddress)?.machine, "on-a");
});

test("a hosted role receives its disk and its setup, and an existing setup keeps its identity", (t) => {
  const seen: unknown[] = [];
  const child: Role<null, TestMessage, TestMessage, { readonly depth: number }> = {
    name: "child",
    start(self, setup, disk, _at, effects) {
      seen.push([self, setup.depth, disk], setup);
      const next = address(`${self}+`);
      // The first role creates a new setup; its child passes on the setup that it received.
      if (self.length < 3) effects.host({ address: next, role: "child", setup, disk: [] });
      return null;
    },
    handle() {},
  };
  const disk: TestMessage[] = [{ kind: "entry", n: 1 }];
  const host = createScriptedRole({
    1: (effects) =>
      effects.host({ address: guestAddress, role: "child", setup: { depth: 7 }, disk }),
  });
  const simulation = simulate({ a: host }, { hostable: [child] });
  simulation.runUntil(at(ms(2)));
  const survived = (records: readonly TestMessage[]) => ({
    records,
    torn: undefined,
    restarted: false,
  });
  t.deepEqual(seen[0], ["g", 7, survived(disk)]);
  t.deepEqual(seen[2], ["g+", 7, survived([])]);
  t.is(seen[3], seen[1]);
  t.deepEqual(simulation.world.at(guestAddress, child)?.disk, disk, "durable at once");
});

test("messages sent before a role is hosted are dropped, and later messages are delivered", (t) => {
  const early = createScriptedRole({ 1: say("early"), 4.5: say("on the way"), 6: say("late") });
  const simulation = simulateHosting({ a: createScriptedRole({ 5: hostGuest }), b: early }, 10, {
    keepTrace: true,
  });
  t.deepEqual(readGuestLog(simulation), ["start anew with ", "7 late"]);
  t.deepEqual(
    { ...simulation.world.traffic() },
    {
      sent: 3,
      bytes: 0,
      copied: 0,
      delivered: 1,
      dropped: 2,
      inFlight: 0,
    },
  );
  const drops = [...simulation.trace!.records()].filter(({ kind }) => kind === "dropped");
  t.deepEqual(drops.map(formatTraceRecord), [
    "1.000 ms  g  dropped: early from b  (after 2)",
    "4.500 ms  g  dropped: on the way from b  (after 3)",
  ]);
});

test("only hostable role types can be hosted, and only at a free address", (t) => {
  const refusal = (act: Parameters<typeof createScriptedRole>[0][number], options = {}): string => {
    const error = t.throws(
      () => {
        const simulation = simulate({ a: createScriptedRole({ 1: act }), b: guest }, options);
        simulation.runUntil(at(ms(2)));
      },
      { instanceOf: InvariantViolation },
    );
    return error?.message ?? "";
  };
  const hostAt =
    (name: string, role = "guest") =>
    (effects: Parameters<typeof hostGuest>[0]) =>
      effects.host({ address: address(name), role, setup: {} });
  const some = { hostable: [guest] };
  t.is(
    refusal(hostAt("x", "ghost"), some),
    'a tried to host role "ghost", expected one of the hostable roles: guest',
  );
  t.is(
    refusal(hostAt("x")),
    'a tried to host role "guest", expected one of the hostable roles: none',
  );
  t.is(refusal(hostAt("b"), some), 'a tried to host a role at "b", but that address is in use');
  t.is(refusal(hostAt("a"), some), 'a tried to host a role at "a", but that address is in use');
  t.is(
    refusal((effects) => effects.unhost(address("b")), some),
    'a tried to unhost "b", but that role is on machine on-b; expected a role on machine on-a',
  );
  t.is(
    refusal((effects) => effects.unhost(guestAddress), some),
    'a tried to unhost "g", but no role exists there; expected a role on machine on-a',
  );
});

test("hosting a role that is already hosted on the same machine is a no-op", (t) => {
  const twice = createScriptedRole({
    1: (effects) => {
      hostGuest(effects);
      effects.send(guestAddress, { kind: "save", n: 7 });
    },
    5: (effects) =>
      effects.host({ address: guestAddress, role: "guest", setup: { other: true }, disk: [1] }),
    9: say("hello", 0),
  });
  const simulation = simulateHosting({ a: twice }, 20);
  t.deepEqual(readGuestLog(simulation), [
    "start anew with ",
    "1 save 7",
    "1 persisted save 7",
    "9 hello 0",
  ]);
  t.is(simulation.world.at(guestAddress)?.starts, 1);
  t.is(simulation.world.at(guestAddress)?.disk.length, 1);
});

test("unhosting a role discards its timers, disk, pending I/O and in-flight messages", (t) => {
  const host = createScriptedRole({
    1: hostGuest,
    2: say("save", 1),
    3: say("alarm"),
    4.2: say("save", 2),
    5: (effects) => {
      effects.unhost(guestAddress);
      hostGuest(effects);
    },
  });
  const other = createScriptedRole({ 4.5: say("on the way"), 7: say("after") });
  const machine = { flush: constant(ms(2)) };
  const simulation = simulateHosting({ a: host, b: other }, 4.9, { machine });
  const before = ["2 save 1", "3 alarm", "4 persisted save 1", "4.2 save 2"];
  t.deepEqual(readGuestLog(simulation)?.slice(1), before);
  const old = simulation.world.at(guestAddress)!;
  simulation.runUntil(at(ms(20)));
  t.deepEqual(readGuestLog(simulation), ["start anew with ", "8 after"]);
  t.deepEqual(simulation.world.at(guestAddress)?.disk, []);
  t.is(simulation.world.traffic().dropped, 1);
  t.false(old.up, "a view of the old role is not one of the new");
  t.is<unknown, undefined>(old.state, undefined);
});

test("a role that one handler both hosts and unhosts never starts", (t) => {
  const host = createScriptedRole({
    1: (effects) => {
      hostGuest(effects);
      effects.send(guestAddress, { kind: "hello" });
      effects.unhost(guestAddress);
    },
  });
  const simulation = simulateHosting({ a: host }, 5);
  t.is(readGuestLog(simulation), undefined);
  t.is(simulation.events, 2);
  t.is(simulation.world.traffic().dropped, 1);
});

test("a role that unhosts itself is removed after its other effects, and observers see its final state", (t) => {
  const seen: string[] = [];
  const observer = {
    onStep: (step: Step) => {
      const state = step.by(guest)?.actor.state;
      if (state !== undefined) seen.push(state.at(-1)!);
    },
  };
  const host = createScriptedRole({
    1: hostGuest,
    2: say("leave"),
    3: say("anybody"),
    4: hostGuest,
  });
  const options = { observers: [observer], keepTrace: true };
  const simulation = simulateHosting({ a: host }, 10, options);
  t.deepEqual(seen, ["start anew with ", "2 leave", "start anew with "]);
  const ends = [...simulation.trace!.records()].filter(({ kind }) => kind === "unhost");
  t.deepEqual(ends.map(formatTraceRecord), ["2.000 ms  g  ends as guest  (after 4)"]);
});

test("an address that is rehosted on another machine is reached with that machine's latency", (t) => {
  const far = {
    withinZone: constant(ms(1)),
    acrossZones: constant(ms(1)),
    pairs: { "zone-c>zone-b": constant(ms(3)) },
  };
  const roles = {
    a: createScriptedRole({ 1: hostGuest, 10: (effects) => effects.unhost(guestAddress) }),
    b: createScriptedRole({ 20: hostGuest, 25: say("next door") }),
    c: createScriptedRole({ 5: say("one"), 15: say("nobody"), 21: say("two") }),
  };
  const simulation = simulateHosting(roles, 9, { network: far });
  t.deepEqual(readGuestLog(simulation), ["start anew with ", "6 one"]);
  simulation.runUntil(at(ms(30)));
  t.deepEqual(readGuestLog(simulation), ["start anew with ", "24 two", "25 next door"]);
  t.is(simulation.world.at(guestAddress)?.zone, "zone-b");
});

test("the random stream of an address continues when it is rehosted, instead of repeating", (t) => {
  const picker = createTestRole({
    name: "guest",
    start: (effects) => ({ pick: effects.pick(1_000_000) }),
  });
  const picks: number[] = [];
  const host = createScriptedRole({
    1: hostGuest,
    2: (effects) => effects.unhost(guestAddress),
    3: hostGuest,
  });
  const simulation = simulate({ a: host }, { hostable: [picker] });
  for (const time of [1, 3]) {
    simulation.runUntil(at(ms(time)));
    picks.push(simulation.world.at(guestAddress, picker)!.state.pick);
  }
  t.not(picks[0], picks[1]);
});

test("the number of addresses in a run is limited by the trace format", (t) => {
  const babbler = createTestRole({
    start: (effects) => {
      for (let n = 0; n < 65_535; n++) effects.send(address(`nobody-${n}`), { kind: "ping" });
    },
  });
  t.throws(() => simulateHosting({ a: babbler }, 1), {
    message: 'cannot add address "nobody-65534": a run supports at most 65535 addresses',
  });
});
