/**
 * Everything that is planned to happen during a run, as one list. A scenario stores the entries in
 * its faults, topology and table, and only this file knows where.
 */

import { formatExactDuration } from "../../sim/faults/fault-formatting.ts";
import { describeFault, type FaultSpec } from "../../sim/faults/schedule.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import type { DeployedIndex, DeployedTable } from "./described-table.ts";
import type { Case, Scenario, Topology } from "./scenario.ts";

/** The data of each kind of entry. */
interface EntrySpecs {
  readonly fault: FaultSpec;
  readonly "random-faults": NonNullable<Scenario["swarm"]>;
  readonly membership: NonNullable<Topology["membership"]>[number];
  readonly "switch-region": NonNullable<Topology["regionRouting"]>["switches"][number];
  readonly "update-table": NonNullable<DeployedTable["updates"]>[number];
  readonly "add-index": DeployedIndex;
}

export type TimelineEntry = {
  [Kind in keyof EntrySpecs]: {
    readonly kind: Kind;
    readonly spec: EntrySpecs[Kind];
    /** Random faults can begin at any time, so theirs is 0. */
    readonly at: Duration;
    /** A phrase with the time, such as "join of storage-a-2 at 5 s". */
    readonly label: string;
    /** The entry keeps its place in the list and in the deployment, but does not happen. */
    readonly isDisabled: boolean;
  };
}[keyof EntrySpecs];

/** The fields of a scenario or a case that hold entries. */
export type TimelineSource = Partial<Pick<Scenario, "faults" | "swarm" | "topology">> &
  Pick<Case, "table">;

/** Lists a case's entries in time order, including the disabled ones. */
export function listTimeline(
  scenario: TimelineSource,
  scenarioCase: TimelineSource = {},
): readonly TimelineEntry[] {
  const { faults = [], swarm, topology, table } = { ...scenario, ...scenarioCase };
  return [
    ...(swarm ? [createEntry("random-faults", swarm, 0, "random faults")] : []),
    ...faults.map((spec) => createEntry("fault", spec, spec.from, describeFault(spec))),
    ...(topology?.membership ?? []).map((spec) => {
      const subject = `${spec.kind === "join" ? "join" : "removal"} of ${spec.machine}`;
      return createStep("membership", spec, spec.at, subject);
    }),
    ...(topology?.regionRouting?.switches ?? []).map((spec) => {
      const subject = `switch of the clients to ${spec.region ?? "their own Regions"}`;
      return createStep("switch-region", spec, spec.at, subject);
    }),
    ...(table?.indexes ?? [])
      .filter(({ addedAt }) => addedAt !== undefined)
      .map((spec) => createStep("add-index", spec, spec.addedAt!, `creation of GSI ${spec.name}`)),
    ...(table?.updates ?? []).map((spec) => {
      const target = spec.index === undefined ? "the table" : `GSI ${spec.index}`;
      const capacity = "onDemand" in spec ? "on-demand" : `${spec.read} RCU and ${spec.write} WCU`;
      return createStep("update-table", spec, spec.at, `change of ${target} to ${capacity}`);
    }),
  ].sort((one, other) => one.at - other.at);
}

const createEntry = <Kind extends keyof EntrySpecs>(
  kind: Kind,
  spec: EntrySpecs[Kind],
  at: number,
  label: string,
) => ({ kind, spec, at, label, isDisabled: isDisabled(spec) }) as TimelineEntry;

const createStep: typeof createEntry = (kind, spec, at, subject) =>
  createEntry(kind, spec, at, `${subject} at ${formatExactDuration(at as Duration)}`);

const isDisabled = (spec: object): boolean => "disabled" in spec && spec.disabled === true;
