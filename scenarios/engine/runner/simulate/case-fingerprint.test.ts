import test from "ava";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import type { Address, Role } from "../../../../sim/kernel/role.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import { place } from "../../../../sim/kernel/topology.ts";
import type { Request, Response } from "../../../../sim/parts/requests/operation.ts";
import leaderCrash from "../../../catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../../run.ts";
import { protocol } from "../../testing/protocol.ts";
import type { CaseFingerprint } from "./case-fingerprint.ts";

const original = {
  state: { counter: 0 } as object,
  setup: {},
  stored: 1,
  returned: 1,
  timer: "sweep",
  delay: ms(1),
  fact: "started",
};

/** Runs a server that stores one value and returns another. */
function runVariant(changes: Partial<typeof original>): CaseFingerprint {
  const { state, setup, stored, returned, timer, delay, fact } = { ...original, ...changes };
  const role: Role<object, Request | Response, object, object> = {
    name: "server",
    start(_self, _setup, _disk, _at, effects) {
      effects.persist({ value: stored });
      effects.setTimer(timer, delay, delay);
      effects.note({ kind: fact });
      return state;
    },
    handle(_state, event, effects) {
      if (event.kind !== "message") return;
      effects.send(event.from, { kind: "done", request: event.message.request, value: returned });
    },
  };
  const address = "server" as Address;
  const system = protocol({
    name: "server",
    deploy: ({ zones }) => ({
      machines: [{ name: "server", zone: "a" }],
      placements: [place({ address, machine: "server", role, setup })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  });
  const workload = openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0,
    reads: "strong",
    keys: uniformKeys({ keys: 2 }),
  });
  const { answer: _, ...base } = leaderCrash;
  const { recording, fingerprints } = runScenario(
    { ...base, workload, faults: [], duration: ms(200), cases: [{ system, expect: [] }] },
    { seed: 1, mode: "fast", record: false },
  );
  return { ...fingerprints[0]!, combined: recording.result.fingerprint };
}

for (const [change, variant] of [
  ["an added private field", { state: { counter: 0, cache: new Map() } }],
  ["a renamed private field", { state: { count: 0 } }],
  ["a new setting", { setup: { limit: 5 } }],
  ["a renamed timer", { timer: "cleanup" }],
  ["another fact for a checker", { fact: "ready" }],
] as const) {
  test(`${change} leaves the fingerprint unchanged`, (t) => {
    t.deepEqual(runVariant(variant), runVariant({}));
  });
}

for (const [change, variant, part] of [
  ["another stored value", { stored: 2 }, "storage"],
  ["another returned value", { returned: 2 }, "history"],
  ["a later timer", { delay: ms(2) }, "events"],
] as const) {
  test(`${change} changes the fingerprint, and only its ${part} part`, (t) => {
    const [before, after] = [runVariant({}), runVariant(variant)];
    t.not(after.combined, before.combined);
    t.deepEqual({ ...after.parts, [part]: before.parts[part] }, before.parts);
  });
}
