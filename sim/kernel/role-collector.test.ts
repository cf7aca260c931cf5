import test from "ava";
import { createFault } from "../faults/schedule.ts";
import {
  createScriptedRole,
  guest,
  guestAddress,
  hostGuest,
  readGuestLog,
} from "./hosting.test-helper.ts";
import { address, createTestRole, simulate } from "./sketch.test-helper.ts";
import { at, ms } from "./time.ts";
import { noIndex } from "./trace/trace.ts";

const options = { hostable: [guest], keepTrace: false, mode: "fast" } as const;

test("queued and held events reach their roles after others have been forgotten", (t) => {
  const others = ["w", "x", "y", "z"].map(address);
  const roles = {
    a: createScriptedRole({
      1: (effects) => {
        for (const each of others) effects.host({ address: each, role: "guest", setup: {} });
        hostGuest(effects);
        for (const each of [...others, guestAddress]) effects.send(each, { kind: "alarm" });
      },
      2: (effects) => {
        for (const each of others) effects.unhost(each);
      },
    }),
    b: createScriptedRole({ 3: (effects) => effects.send(guestAddress, { kind: "ping" }) }),
  };
  const [forgetful, plain] = [true, false].map((forgets) => {
    const faults = [createFault({ kind: "pause", machine: "on-a", from: ms(3), until: ms(8) })];
    const simulation = simulate(roles, { ...options, faults });
    simulation.runUntil(at(ms(5)));
    if (forgets) simulation.forgetUnhostedRoles();
    simulation.runUntil(at(ms(20)));
    return simulation;
  });
  t.is(readGuestLog(plain!)?.length, 4);
  t.deepEqual(readGuestLog(forgetful!), readGuestLog(plain!));
  t.not(forgetful!.fingerprint(), plain!.fingerprint(), "the roles were renumbered");
});

test("a run that forgets unhosted roles never runs out of addresses", (t) => {
  const host = createTestRole({
    start: (effects) => effects.setTimer("next", ms(1), ms(1)),
    handle: (_, event, effects) => {
      const next = address(`guest-${event.at}`);
      effects.host({ address: next, role: "guest", setup: {} });
      effects.send(next, { kind: "ping" });
      effects.unhost(next);
      effects.setTimer("next", ms(1), ms(1));
    },
  });
  const simulation = simulate({ a: host }, options);
  while (simulation.now <= ms(noIndex) && simulation.step()) simulation.forgetUnhostedRoles();
  t.is(simulation.world.traffic().dropped, noIndex);
});
