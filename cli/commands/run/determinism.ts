import { type RunOptions, type RunOutput, runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { Trace } from "../../../sim/kernel/trace/trace.ts";
import { findDivergence, formatDivergence } from "../replay/difference.ts";

/**
 * The number of events to repeat in check mode, which runs every event twice to find handlers with
 * hidden state. Check mode is slow, and this many events are enough to reach every handler.
 */
const checkedEvents = 20_000;

/**
 * Repeats the run, then repeats its start in check mode, and compares every event.
 *
 * @param first the original recorded run
 * @returns a description of the first difference, or undefined if there is none
 */
export function findDifference(
  scenario: Scenario,
  options: RunOptions,
  first: RunOutput,
): string | undefined {
  const again = runScenario(scenario, { ...options, record: true });
  const runDifference = compareRuns(first, again);
  if (runDifference !== undefined) return `two runs with the same seed differ ${runDifference}`;

  const maxEvents = Math.min(checkedEvents, options.maxEvents ?? checkedEvents);
  const probeLimit = options.maxEvents ?? Number.POSITIVE_INFINITY;
  const checked = runScenario(scenario, {
    ...options,
    record: true,
    mode: "check",
    maxEvents,
    probeLimit,
  });
  const inCheckMode = compareWithCheckMode(first, checked, maxEvents);
  return inCheckMode === undefined ? undefined : `check mode differs ${inCheckMode}`;
}

function compareRuns(first: RunOutput, second: RunOutput): string | undefined {
  for (const [index, { result }] of first.recording.cases.entries()) {
    const divergence = findDivergence(result.name, first.traces[index]!, second.traces[index]!);
    if (divergence !== undefined) return formatDivergence(divergence, ["first", "then"]);
    const [before, after] = [first.fingerprints[index]!, second.fingerprints[index]!];
    if (before.states !== after.states) {
      return `in the final role states of ${result.name}, although every event is the same`;
    }
    if (before.combined !== after.combined) {
      return `in the values stored or returned in ${result.name}, although every event is the same`;
    }
  }
  return undefined;
}

/**
 * Compares the original run with the check-mode run, up to the end of the latter. The check-mode
 * run may stop early at its event limit or because it found an error.
 */
function compareWithCheckMode(
  first: RunOutput,
  checked: RunOutput,
  maxEvents: number,
): string | undefined {
  for (const [index, { result }] of checked.recording.cases.entries()) {
    const trace = checked.traces[index]!;
    const prefix = truncateTrace(first.traces[index]!, trace.length);
    const divergence = findDivergence(result.name, prefix, trace);
    if (divergence !== undefined) return formatDivergence(divergence, ["fast mode", "check mode"]);
    const assertionResult = result.properties.find(({ name }) => name === "assertions");
    const wasInOriginalRun = first.recording.cases[index]!.result.properties.some(
      ({ name }) => name === "assertions",
    );
    if (assertionResult !== undefined && !wasInOriginalRun && result.events <= maxEvents) {
      return `in ${result.name}: ${assertionResult.reason}`;
    }
  }
  return undefined;
}

function truncateTrace(trace: Trace, length: number): Trace {
  const prefix = new Trace(trace.roles, trace.labels);
  const end = Math.min(length, trace.length);
  for (let index = 0; index < end; index += 1) prefix.append(...trace.row(index));
  return prefix;
}
