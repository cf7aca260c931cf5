/** What each database gives up in a network cut, and what while nothing is wrong: PACELC, measured. */

import type { TradeOff, TradeOffs } from "../../properties/comparison-result.ts";
import { type Cut, cut } from "../../sim/faults/cut.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import type { Scenario } from "../engine/scenario.ts";
import { scriptedScenario } from "../engine/shrinking/scripted-scenario.ts";
import { listedSystems } from "../systems/databases.ts";
import { type CompareOptions, type Contender, compare } from "./compare.ts";
import { sharedWorld } from "./shared-world.ts";

/** Longer than an election after a time-out of ten seconds. */
const cutLasts = seconds(30);

/**
 * The same requests twice: as they come, with no fault, and spread over a minute, for half of which a zone is
 * cut off. Throws a RangeError, whose message is a sentence, for a scenario without a zone to cut off.
 */
export function tradeOffs(
  scenario: Scenario,
  contenders: readonly Contender[],
  options: CompareOptions,
): TradeOffs {
  const calm = withoutFaults(scenario);
  const apart = oneZoneCutOff(scenario);
  const otherwise = compare(calm, contenders, options);
  const inCut = compare(spread(calm, options.seed, apart), contenders, options);
  const { tool, version, seed, requests, deadline } = otherwise;
  return {
    tool,
    version,
    scenario: scenario.name,
    seed,
    requests,
    deadline,
    cut: inCut.faults[0]!,
    systems: contenders.map(({ name, system }, index): TradeOff => {
      const listed = listedSystems.find((each) => each.name === system.name);
      return {
        name,
        inCut: inCut.systems[index]!,
        otherwise: otherwise.systems[index]!,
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
    ({ faults: ___, ...chosen }) => chosen,
  ),
});

/** The first zone that has clients and copies, for the middle half of the time. */
function oneZoneCutOff({ name, topology: { zones } }: Scenario): Cut {
  const off = zones.find(({ machines, clients = 0 }) => machines > 0 && clients > 0);
  const others = zones.filter((zone) => zone !== off).map((zone) => zone.name);
  if (off === undefined || others.length < 2) {
    throw new RangeError(`expected ${name} to have clients in one of at least three zones`);
  }
  const from = (cutLasts / 2) as Duration;
  return cut({ groups: [[off.name], others], from, until: (from + cutLasts) as Duration });
}

/** The scenario's requests, each as much later as the whole is longer. */
function spread(scenario: Scenario, seed: number, apart: Cut): Scenario {
  const { script, like } = sharedWorld(scenario, seed);
  const length = (2 * cutLasts) as Duration;
  const operations = script.operations.map((operation) => ({
    ...operation,
    at: Math.round((operation.at * length) / script.length),
  }));
  const slow = scriptedScenario(
    scenario,
    like,
    { ...script, operations, length, faults: [apart] },
    "",
  );
  const others = scenario.cases.filter((chosen) => chosen !== like);
  return { ...slow, cases: [...slow.cases, ...others] };
}
