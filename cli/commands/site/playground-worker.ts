/** The simulator in a browser's worker: a question comes in, a film and its verdict go out. */

import { filmSection, mostTelling } from "../../../reports/film/film-section.ts";
import { underOtherFaults } from "../../../scenarios/engine/overrides/under-other-faults.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";

/** What the page asks. */
export interface Question {
  readonly scenario: string;
  readonly seed: number;
  /** Absent: as the scenario has it. */
  readonly lease?: string;
  readonly cuts: readonly { readonly zone: string; readonly from: number }[];
}

export interface Answer {
  readonly question: string;
  readonly verdict: string;
  readonly sentence: string;
  readonly fingerprint: string;
  readonly replay: string;
  /** The setting of how long a leader serves, where its system has one. */
  readonly lease: string | undefined;
  readonly film: string;
}

const leaseSetting = "leaderLease";
/** How long a zone that somebody cuts off stays so. */
const cutFor = seconds(4);

export function answerTo(scenario: Scenario, { seed, lease, cuts }: Question): Answer {
  const changes = lease === undefined ? {} : { [leaseSetting]: lease };
  const chosen = cuts.length === 0 ? scenario : withCuts(scenario, cuts);
  const { recording } = runScenario(chosen, { seed, changes, mode: "fast", record: true });
  const { question, verdict, sentence, fingerprint, replay, cases } = recording.result;
  const film = mostTelling(recording.cases);
  return {
    question,
    verdict,
    sentence,
    fingerprint,
    replay,
    lease: cases[0]!.settings.find(({ name }) => name === leaseSetting)?.value,
    film: film === undefined ? "" : filmSection(film).markup,
  };
}

/** Beside its own faults, each zone is cut off from all others for a while. */
function withCuts(scenario: Scenario, cuts: Question["cuts"]): Scenario {
  const zones = scenario.topology.zones.map(({ name }) => name);
  const own = cuts
    .filter(({ zone }) => zones.length > 1 && zones.includes(zone))
    .map(({ zone, from }) =>
      cut({
        groups: [[zone], zones.filter((each) => each !== zone)],
        from: from as Duration,
        until: (from + cutFor) as Duration,
      }),
    );
  return underOtherFaults(scenario, [...scenario.faults, ...own]);
}

interface Port {
  onmessage: (event: { readonly data: Question }) => void;
  postMessage(answer: Answer | { readonly error: string }): void;
}

/** Answers whoever started this worker; `load` finds a scenario by its name. */
export function serve(port: Port, load: (name: string) => Promise<Scenario>): void {
  port.onmessage = async ({ data }) => {
    try {
      port.postMessage(answerTo(await load(data.scenario), data));
    } catch (error) {
      port.postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}
