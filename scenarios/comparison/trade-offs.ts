/**
 * Measures PACELC: what each database gives up during a network partition and in normal operation.
 */

import type { TradeOff, TradeOffs } from "../../properties/comparison-result.ts";
import { type Cut, cut } from "../../sim/faults/cut.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import type { Scenario } from "../engine/scenario.ts";
import { scriptedScenario } from "../engine/shrinking/scripted-scenario.ts";
import { listedSystems } from "../systems/databases.ts";
import { type CompareOptions, type Contender, compare } from "./compare.ts";
import { buildSharedWorld } from "./shared-world.ts";

/** Long enough for an election that starts after a 10-second timeout. */
const partitionDuration = seconds(30);

/**
 * Runs the same requests twice: once at their original pace without faults, and once spread over a
 * minute with one zone isolated for half of it.
 *
 * @throws RangeError with a user-facing message if the scenario has no zone that can be isolated
 */
export function measureTradeOffs(
  scenario: Scenario,
  contenders: readonly Contender[],
  options: CompareOptions,
): TradeOffs {
  const faultFree = withoutFaults(scenario);
  const partition = isolateOneZone(scenario);
  const normalOperation = compare(faultFree, contenders, options);
  const duringPartition = compare(
    stretchScenario(faultFree, options.seed, partition),
    contenders,
    options,
  );
  const { tool, version, seed, requests, deadline } = normalOperation;
  return {
    tool,
    version,
    scenario: scenario.name,
    seed,
    requests,
    deadline,
    cut: duringPartition.faults[0]!,
    systems: contenders.map(({ name, system }, index): TradeOff => {
      const listed = listedSystems.find((each) => each.name === system.name);
      return {
        name,
        inCut: duringPartition.systems[index]!,
        otherwise: normalOperation.systems[index]!,
        ...(listed?.classified === undefined ? {} : { classified: listed.classified }),
      };
    }),
  };
}

const withoutFaults = ({
  swarm: _,
  priorities: __,
  compared,
  ...scenario
}: Scenario): Scenario => ({
  ...scenario,
  faults: [],
  cases: [...(compared === undefined ? [] : [compared]), ...scenario.cases].map(
    ({ faults: ___, ...scenarioCase }) => scenarioCase,
  ),
});

/**
 * Isolates the first zone that has both clients and storage machines, during the middle half of the
 * run.
 */
function isolateOneZone({ name, topology: { zones } }: Scenario): Cut {
  const isolated = zones.find(({ machines, clients = 0 }) => machines > 0 && clients > 0);
  const others = zones.filter((zone) => zone !== isolated).map((zone) => zone.name);
  if (isolated === undefined || others.length < 2) {
    throw new RangeError(
      `scenario ${name} needs at least three zones, one of them with both clients and storage machines`,
    );
  }
  const from = (partitionDuration / 2) as Duration;
  return cut({
    groups: [[isolated.name], others],
    from,
    until: (from + partitionDuration) as Duration,
  });
}

/** Stretches the scenario's request times to fill the longer run, and adds the partition. */
function stretchScenario(scenario: Scenario, seed: number, partition: Cut): Scenario {
  const { script, like: baseCase } = buildSharedWorld(scenario, seed);
  const length = (2 * partitionDuration) as Duration;
  const operations = script.operations.map((operation) => ({
    ...operation,
    at: Math.round((operation.at * length) / script.length),
  }));
  const stretched = scriptedScenario(
    scenario,
    baseCase,
    { ...script, operations, length, faults: [partition] },
    "",
  );
  const others = scenario.cases.filter((scenarioCase) => scenarioCase !== baseCase);
  return { ...stretched, cases: [...stretched.cases, ...others] };
}
