/** Compares each animation with its incident and with the history. */

import type { Animation, AnimationStep } from "../../../properties/results/animation.ts";
import type { Incident } from "../../../properties/results/incident.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { formatFile } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

type Input = Pick<FileRun, "file" | "seed">;

export const recordCases = async ({ file, seed }: Input) =>
  runScenario(await parseScenario(formatFile(file)), { seed, mode: "fast", record: true }).recording
    .cases;

export async function* checkAnimations(input: Input): AsyncGenerator<string, void, void> {
  for (const recording of await recordCases(input))
    for (const incident of recording.result.facts?.incidents ?? []) {
      const film = recording.films?.[incident.id];
      if (film) yield* checkAnimation(film, incident, recording);
    }
}

export function* checkAnimation(
  film: Animation,
  { id, kind, from, until, outage, scope, isLowerBound }: Incident,
  recording: CaseRecording,
) {
  const { steps, about, roles } = film;
  if (steps[0]!.from > until || steps.every((step) => Math.max(step.until, step.at ?? 0) < from))
    yield `no overlap: ${id}`;
  if (outage?.phases && !scope.side && about !== "fail-over") yield `no takeover: ${id}`;
  const says = (pattern: RegExp) =>
    steps.some(({ name, text }) => pattern.test(`${name}: ${text}`));
  if (kind === "lag" && !isLowerBound && !says(/^write reaches|^write is replaced|^consumer lags/))
    yield `no arrival: ${id}`;
  if (kind === "violation" && !steps.some(({ isWrong }) => isWrong)) yield `no violation: ${id}`;
  if (/^Why .* delayed/.test(film.title) && !says(/has waited|Throttled/)) yield `no reason: ${id}`;
  for (const [index, step] of steps.entries()) {
    if (step.from < (steps[index - 1]?.from ?? 0) || step.at! < step.from)
      yield `order: ${id}, ${step.name}`;
    if (step.client && !roles.some(({ role }) => role === step.client))
      yield `client not drawn: ${id}, ${step.name}`;
    yield* checkRequestStep(step, recording);
  }
}

function* checkRequestStep(
  { name, text, at, requests }: AnimationStep,
  { operations }: CaseRecording,
) {
  const shown = operations.find(({ request }) => request === requests[0]);
  if (shown === undefined || !text.startsWith(shown.process)) return;
  const retries = operations.filter(
    ({ retryOf, attempt }) =>
      retryOf === (shown.retryOf ?? shown.request) && attempt > shown.attempt,
  );
  const claims = [
    [/receives an acknowledgment|and gets (?!no response)/, shown.outcome === "ok"],
    [/request is rejected/, shown.outcome === "fail"],
    [/client retries/, retries.length > 0],
    [/and is served/, retries.some(({ outcome }) => outcome === "ok")],
  ] as const;
  if (claims.some(([claim, isTrue]) => claim.test(text) !== isTrue)) yield `caption: ${text}`;
  if (/times out|rejected|throttled|acknowledged/.test(name) && at !== shown.completed)
    yield `time: ${name} at ${at}, but at ${shown.completed} in the history`;
}
