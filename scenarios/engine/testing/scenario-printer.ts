import fc from "fast-check";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import { describeFault } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/duration-text.ts";
import type { Scenario } from "../scenario.ts";
import { formatCall } from "../shrinking/operation-text.ts";

/**
 * Returns a copy of the scenario that fast-check prints as text, with one line for each request and
 * fault.
 */
export const withReadableOutput = (scenario: Scenario): Scenario =>
  Object.assign({ ...scenario }, { [fc.toStringMethod]: () => formatScenario(scenario) });

function formatScenario({ topology, workload, faults, duration, cases }: Scenario): string {
  const zones = topology.zones.map(
    ({ name, machines, clients = 0 }) => `${name} (machines: ${machines}, clients: ${clients})`,
  );
  const changed = cases.flatMap(({ system }) =>
    system.settings.filter(({ isDefault }) => !isDefault),
  );
  return [
    `${cases.map(({ system }) => system.name).join(", ")} for ${formatDuration(duration)} in zones ${zones.join(", ")}`,
    ...changed.map(({ name, value }) => `${name} = ${value}`),
    ...(workload === undefined ? [] : formatWorkload(workload)),
    ...faults.map(describeFault),
  ].join("\n  ");
}

function formatWorkload(workload: Workload): readonly string[] {
  if (!isRecorded(workload)) {
    const { arrivals, mix } = workload;
    return [`arrivals ${JSON.stringify(arrivals)}, mix ${JSON.stringify(mix)}`];
  }
  const { times, clients, calls = [] } = workload.arrivals.log;
  return calls.map(
    (call, index) =>
      `${formatDuration(times[index]! as Duration)} client ${clients[index]!} ${formatCall(call)}`,
  );
}
