/** Chooses the length of a drawn scenario's workload. */

import { type Duration, seconds } from "../../sim/kernel/time.ts";
import type { Scenario } from "../engine/scenario.ts";
import { computeSettleTime } from "../engine/settle-time.ts";
import { asObject, asObjectArray, type JsonObject } from "../inputs/parsing.ts";
import { openDescription, parsedDescriptions } from "../scenario-file/build-scenario.ts";
import type { FileSetup } from "../scenario-file/file-setup.ts";
import type { ParseScenarioOptions } from "../scenario-file/scenario-reader.ts";

/** Ends a workload without a length one recovery time after its last fault. */
export const fillInDuration = (description: JsonObject): JsonObject =>
  description.duration !== undefined
    ? description
    : changeCases(description, {}, ({ hasDefaultDuration, timeline, load, fields }, recovery) => {
        // A file's default leaves room for random faults, and for steps such as a backfill.
        const hasOnlyFaults =
          !fields.randomFaults && timeline.every(({ kind }) => kind === "fault");
        if (!hasDefaultDuration || !hasOnlyFaults) return {};
        const last = Math.max(0, ...timeline.map(({ until }) => until));
        return {
          duration: roundUp(
            last +
              (load.workload.readBack?.after ?? 0) +
              (timeline.length > 0 ? recovery : Math.min(recovery, load.duration)),
          ),
        };
      });

/**
 * Adds this many recovery times to the workload. A fault without an end stays, because healing it
 * would hide an endless outage.
 *
 * @param drawn the description before `fillInDuration`
 */
export function lengthenWorkload(
  drawn: JsonObject,
  options: ParseScenarioOptions,
  scenario: Scenario,
  recoveries: number,
): JsonObject {
  return changeCases(drawn, options, ({ fields }, recovery, index) => {
    const end = scenario.cases[index]!.duration ?? scenario.duration;
    const length = roundUp(end + recoveries * recovery);
    const workload = asObject(fields.workload?.value);
    return "length" in workload ? { workload: { ...workload, length } } : { duration: length };
  });
}

/** False if the requests or the faults depend on the duration, so that a longer run is another one. */
export function startsAlike(one: Scenario, other: Scenario): boolean {
  const describe = (scenario: Scenario) =>
    JSON.stringify(
      [scenario, ...scenario.cases].map(({ workload, tenants, topology }) => [
        workload,
        tenants,
        topology,
      ]),
    );
  return one.randomFaults === undefined && describe(one) === describe(other);
}

const roundUp = (length: number): string => `${Math.ceil(length / seconds(1))}s`;

function changeCases(
  description: JsonObject,
  options: ParseScenarioOptions,
  change: (setup: FileSetup, recovery: Duration, index: number) => JsonObject,
): JsonObject {
  const opened = openDescription(description, options);
  const { data, setups } = opened;
  const recovery = findRecoveryTime(opened);
  const apply = (own: JsonObject, index: number) => ({
    ...own,
    ...change(setups[index]!, recovery, index),
  });
  const changed =
    data.cases === undefined
      ? apply(data, 0)
      : { ...data, cases: asObjectArray(data.cases).map(apply) };
  parsedDescriptions.add(changed);
  return changed;
}

let latest: { readonly deployment: string; readonly recovery: Duration } | undefined;

/** Most properties vary only their faults, so the last result is kept. */
function findRecoveryTime({ data, read }: ReturnType<typeof openDescription>): Duration {
  const deployment = JSON.stringify({ ...data, faults: 0, seed: 0 });
  if (latest?.deployment !== deployment) {
    const systems = read().scenario.cases.map(({ system }) => system);
    latest = { deployment, recovery: computeSettleTime({}, systems) };
  }
  return latest.recovery;
}
