/** Draws the runs of `fuzz`, but with faults that are outside the databases' guarantees. */

import { drawInteger, oneIn, pick } from "../../properties/generators/draw.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { createStreams, type RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import type { MachineSpec } from "../../sim/kernel/topology.ts";
import { fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import type { Scenario } from "../engine/scenario.ts";
import type { DatabaseName } from "./registry/databases.ts";
import { shortRunGenerators } from "./registry/fuzz-generators.ts";

export const listStorageMachines = (scenario: Scenario, seed: number): readonly MachineSpec[] =>
  prepare(scenario, { seed, changes: {} })[0]!.assembled.deployment.machines.filter(({ name }) =>
    name.startsWith("storage-"),
  );

export function drawExemptRun(database: DatabaseName, seed: number): Scenario {
  const generator = shortRunGenerators[database];
  const { randomFaults: _, ...drawn } = fuzzScenario(database, generator).generate!(seed, {});
  const machines = listStorageMachines(drawn, seed);
  const random = createStreams(seed)("exempting-faults");
  const run = { ...drawn, faults: drawFaults(random, machines, drawn.duration) };
  // Only a generated scenario may have a read preference that none of its reads follows.
  return { ...run, generate: () => run };
}

function drawFaults(
  random: RandomStream,
  machines: readonly MachineSpec[],
  duration: Duration,
): FaultSpec[] {
  const drawTime = (min: number, max: number) =>
    Math.round((duration * drawInteger(random, min, max)) / 100) as Duration;
  const [from, middle, until] = [drawTime(5, 25), drawTime(30, 50), drawTime(60, 95)];
  const first = pick(random, machines);
  const targets = machines.filter((each) => each === first || oneIn(random, 2));
  const apply = (create: (machine: string) => FaultSpec) => targets.map(({ name }) => create(name));
  const others = [...new Set(machines.map(({ zone }) => zone))].filter((it) => it !== first.zone);
  const isolation: FaultSpec[] =
    others.length > 0 ? [{ kind: "cut", groups: [[first.zone], others], from, until }] : [];
  const lie = (end: Duration) =>
    apply((machine) => ({
      kind: "lost-unsynced-writes",
      machine,
      confirmedToo: true,
      from,
      until: end,
    }));
  const restart = { from: middle, until: (middle + ms(200)) as Duration };
  const crashes = apply((machine) => ({ kind: "crash", machine, ...restart }));
  const drawJump = () => ms(pick(random, [-20_000, -3000, -500, 500, 3000, 20_000]));
  const drawDrift = () => pick(random, [-950_000, -500_000, 500_000, 950_000]);
  const faults = pick(random, [
    () => apply((machine) => ({ kind: "clock-jump", machine, by: drawJump(), from: middle })),
    () =>
      apply((machine) => ({
        kind: "clock-drift",
        machine,
        partsPerMillion: drawDrift(),
        from,
        until,
      })),
    () => lie(until),
    () => [...lie(until), ...crashes],
    () => [...lie((middle - ms(1)) as Duration), ...crashes],
    () => apply((machine) => ({ kind: "wipe", machine, ...restart })),
  ])();
  return oneIn(random, 3) ? faults : [...faults, ...isolation];
}
