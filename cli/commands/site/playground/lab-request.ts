/** Runs the simulator in a browser worker. Each request returns an animation and a verdict. */

import {
  chooseBestAnimation,
  renderAnimationSection,
} from "../../../../reports/film/film-section.ts";
import { replaceFaults } from "../../../../scenarios/engine/overrides/fault-replacement.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../../scenarios/engine/scenario.ts";
import { cut } from "../../../../sim/faults/cut.ts";
import { type Duration, seconds } from "../../../../sim/kernel/time.ts";

/** A request from the page. */
export interface PlaygroundRequest {
  readonly scenario: string;
  readonly seed: number;
  /** The leader lease duration. Defaults to the scenario's value. */
  readonly lease?: string;
  /** The zones to isolate, each with the start time of its network partition in microseconds. */
  readonly cuts: readonly { readonly zone: string; readonly from: number }[];
}

export interface PlaygroundResponse {
  readonly question: string;
  readonly verdict: string;
  readonly sentence: string;
  readonly fingerprint: string;
  readonly replay: string;
  /** The value of the leader lease setting, if the system has one. */
  readonly lease: string | undefined;
  /** The HTML of the run's animation, or an empty string if there is none. */
  readonly film: string;
}

const leaseSetting = "leaderLease";
/** How long a zone stays isolated after the user clicks it. */
const partitionDuration = seconds(4);

export function runPlaygroundRequest(
  scenario: Scenario,
  { seed, lease, cuts }: PlaygroundRequest,
): PlaygroundResponse {
  const changes = lease === undefined ? {} : { [leaseSetting]: lease };
  const chosen = cuts.length === 0 ? scenario : withPartitions(scenario, cuts);
  const { recording } = runScenario(chosen, { seed, changes, mode: "fast", record: true });
  const { question, verdict, sentence, fingerprint, replay, cases } = recording.result;
  const animation = chooseBestAnimation(recording.cases);
  return {
    question,
    verdict,
    sentence,
    fingerprint,
    replay,
    lease: cases[0]!.settings.find(({ name }) => name === leaseSetting)?.value,
    film: animation === undefined ? "" : renderAnimationSection(animation).markup,
  };
}

/** Adds a temporary network partition around each selected zone to the scenario's faults. */
function withPartitions(scenario: Scenario, cuts: PlaygroundRequest["cuts"]): Scenario {
  const zones = scenario.topology.zones.map(({ name }) => name);
  const partitions = cuts
    .filter(({ zone }) => zones.length > 1 && zones.includes(zone))
    .map(({ zone, from }) =>
      cut({
        groups: [[zone], zones.filter((each) => each !== zone)],
        from: from as Duration,
        until: (from + partitionDuration) as Duration,
      }),
    );
  return replaceFaults(scenario, [...scenario.faults, ...partitions]);
}
