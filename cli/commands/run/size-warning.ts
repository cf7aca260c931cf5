import { bytesText, countOf } from "../../../sim/parts/text/number-text.ts";
import { previewCases } from "../../options/settings.ts";
import { maxTraceRecords } from "../../run-store/trace-lines.ts";
import type { RunRequest } from "./run-request.ts";

/** A fixed rate for a typical machine, so that the same command always prints the same warning. */
const eventsPerSecond = 130_000;
/** Storing and checking a GSI entry takes this long in addition to its events. */
const secondsPerGsiUpdate = 0.0005;

/** The sizes in `history.jsonl` and `history.txt` together, and in `trace.jsonl`. */
const bytesPerRequest = 600;
const bytesPerTraceLine = 135;

/** A run beyond these is long or large enough that the user may prefer to change it. */
const limits = { seconds: 60, bytes: 1e9 };

/** Returns a warning if the run will probably take over a minute or write over 1 GB. */
export function warnAboutSize({
  scenario,
  parameters,
  input,
  flags,
}: RunRequest): string | undefined {
  let [requests, seconds, bytes] = [0, 0, 0];
  for (const { size } of previewCases(scenario, parameters.changes, input?.workload)) {
    // Workers wait for their responses, so only their lowest rate is known before the run.
    const certain = size.events * (size.minRequests / size.requests || 1);
    const events = Math.min(certain, parameters.maxEvents ?? certain);
    const share = events === 0 ? 0 : events / size.events;
    const sent = size.requests * share;
    const traceLines = flags.traceAll ? events : Math.min(events, maxTraceRecords);
    requests += sent;
    seconds += events / eventsPerSecond + size.gsiUpdates * share * secondsPerGsiUpdate;
    bytes += sent * bytesPerRequest + traceLines * bytesPerTraceLine;
  }
  const writesAllFiles = flags.report && !flags.reportOnly && !flags.page;
  const isLarge = writesAllFiles && bytes > limits.bytes;
  if (seconds <= limits.seconds && !isLarge) return undefined;
  const output = writesAllFiles ? ` and write about ${bytesText(roundRoughly(bytes))}` : "";
  return [
    `warning: this run of about ${countOf(roundRoughly(requests), "request")} may take ${formatWait(seconds)}${output}.`,
    " `quorate plan` estimates a table's throttling and cost in seconds.",
    writesAllFiles ? " --report-only skips the history and trace files." : "",
    "\n",
  ].join("");
}

const roundRoughly = (value: number): number => Math.round(Number(value.toPrecision(2)));

function formatWait(seconds: number): string {
  const minutes = Math.ceil(seconds / 60);
  return minutes < 120 ? countOf(minutes, "minute") : countOf(roundRoughly(minutes / 60), "hour");
}
