/** The figures of a run: those of any system, and those that only this one has. */

import { measuresOf } from "../../../properties/metrics/measures.ts";
import { callFigures } from "../../../properties/metrics/measures-of-calls.ts";
import { nines } from "../../../properties/metrics/nines.ts";
import type { Measures } from "../../../properties/property.ts";
import type { HistoryRecorder } from "../../../properties/recorders/history-recorder.ts";
import type { Recorder } from "../../../properties/system-checks.ts";
import type { Simulation } from "../../../sim/kernel/simulation.ts";
import { at, type SimTime } from "../../../sim/kernel/time.ts";
import type { Assembled } from "./assemble.ts";
import { bandsOf } from "./bands.ts";

/**
 * What the recorders of the system have counted, and read from the states that the run ended with.
 * What the history alone tells is worked out when it is asked for.
 */
export function ownNumbers(
  { marks, world }: Simulation,
  recorder: HistoryRecorder,
  recorders: readonly Recorder[],
): () => readonly Measures[] {
  const measured = (each: Recorder): Measures =>
    each.measures({ history: recorder.history(), marks, world });
  const ofStates = recorders.map((each) => (each.isOfHistory ? undefined : measured(each)));
  return () => recorders.map((each, place) => ofStates[place] ?? measured(each));
}

export function numbersOf(
  { world, now }: Simulation,
  { phases: { loadEnds }, clientGroups, faults }: Assembled,
  recorder: HistoryRecorder,
  own: readonly Measures[],
): Measures {
  const spans = new Map(clientGroups.map(({ tenant = "", from, until }) => [tenant, until - from]));
  const history = recorder.history();
  const seen = measuresOf({
    spans,
    history,
    faults: bandsOf(faults, loadEnds),
    traffic: world.traffic(),
    // A run that was stopped has no figures of the time that it did not reach.
    loadEnds: Math.min(at(loadEnds), now) as SimTime,
  });
  return Object.assign({}, seen, nines(seen), callFigures(history), ...own) as Measures;
}
