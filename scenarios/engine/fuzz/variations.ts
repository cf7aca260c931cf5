/** Features that scenario files offer on every database, added to a run that is already drawn. */

import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { isRecorded, openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { stepDown } from "../../../sim/faults/step-down.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { us } from "../../../sim/kernel/time.ts";
import { findSettingValue } from "../../../sim/parts/settings/setting.ts";
import { mapWorkloads } from "../overrides/map-workloads.ts";
import type { FuzzGenerator, FuzzRun } from "./fuzz-scenario.ts";

/** Returns the run itself for most seeds. */
export type Variation = (run: FuzzRun, random: RandomStream) => FuzzRun;

/** A run of a database typically has 10,000 events, but a bug can cause a message storm. */
const eventBudget = 250_000;

/** Applies a database's own variations, and then those that suit all databases. */
export const withVariations =
  (generator: FuzzGenerator, variations: readonly Variation[]): FuzzGenerator =>
  (random, transport, variationStream) => {
    const run = generator(random, transport);
    if (variationStream === undefined) return run;
    return [...variations, addOptimisticLocking, addInitialItems].reduce<FuzzRun>(
      (varied, vary) => vary(varied, variationStream),
      { eventBudget, ...run },
    );
  };

const addInitialItems: Variation = (run, random) => {
  if (!oneIn(random, 3)) return run;
  const count = pick(random, [2, 8, 30]);
  return mapWorkloads(run, (workload) => preload(workload, count));
};

function preload(workload: Workload, finds: number): Workload {
  if (!isRecorded(workload)) {
    const attributes = workload.attributes?.map((each) => ({ ...each, onEveryItem: true }));
    // An initial item holds a number, which is not a set.
    return workload.mix.addToSet
      ? workload
      : { ...workload, finds, ...(attributes && { attributes }) };
  }
  // Explicit requests get the initial items of the workload that they stand for.
  const put = workload.arrivals.log.calls?.find((call) => call.kind === "put");
  if (put === undefined) return workload;
  const original = openLoop({
    arrivals: poisson({ perSecond: 1 }),
    writes: 0.5,
    keys: uniformKeys({ keys: 4 }),
    valueBytes: 20,
    finds,
    ...(put.table !== undefined && { table: put.table }),
    ...(put.sort !== undefined && { sort: drawnSorts({ of: 2 }) }),
  });
  return { ...workload, original };
}

const addOptimisticLocking: Variation = (run, random) =>
  oneIn(random, 4)
    ? mapWorkloads(run, (each) => (isRecorded(each) ? each : { ...each, optimisticLocking: true }))
    : run;

/**
 * Adds unconditional read-modify-writes to the workloads that have puts. Cassandra cannot overwrite a
 * counter, so runs with atomic increments get none.
 */
export const addReadThenPut: Variation = (run, random) =>
  oneIn(random, 6) &&
  !run.tenants?.some(({ workload }) => !isRecorded(workload) && workload.mix.update > 0)
    ? mapWorkloads(run, (each) => {
        if (isRecorded(each)) return each;
        const share = each.mix.put / 2;
        return { ...each, mix: { ...each.mix, put: share, increment: share } };
      })
    : run;

export const addStepDowns: Variation = (run, random) => {
  if (!oneIn(random, 5)) return run;
  const { zones } = run.topology;
  const { machines } = run.system.deploy({ zones, clients: 1 });
  const servers = machines.filter(({ name }) => name.startsWith("storage-"));
  const stepDowns = Array.from({ length: drawInteger(random, 2, 8) }, () =>
    stepDown({
      machine: pick(random, servers).name,
      from: us(drawInteger(random, 1, run.duration - 1)),
    }),
  );
  return { ...run, faults: [...(run.faults ?? []), ...stepDowns] };
};

/** Adds a zone that has clients but no servers. */
export const addClientZone: Variation = (run, random) => {
  if (!oneIn(random, 8)) return run;
  const { topology, tenants, workload } = run;
  const zones = [...topology.zones, { name: "z", machines: 0, clients: workload ? 1 : 0 }];
  return {
    ...run,
    topology: { ...topology, zones },
    ...(tenants && {
      tenants: tenants.map((each) => ({ ...each, zones: { ...each.zones, z: 1 } })),
    }),
  };
};

export const getSetting = ({ system }: FuzzRun, name: string): string | undefined =>
  findSettingValue(system.settings, name);
