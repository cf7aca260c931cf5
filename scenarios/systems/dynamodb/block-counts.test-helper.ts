/** V8 counts blocks only in code that is loaded after this module, so it needs its own process. */

import { Session } from "node:inspector";

const session = new Session();
session.connect();
session.post("Profiler.enable");
session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });

/** Returns how often the busiest block of each function ran per event since the previous call. */
export function takeCounts(events: number): Record<string, number> {
  const counts: Record<string, number> = {};
  session.post("Profiler.takePreciseCoverage", (_error, { result }) => {
    for (const { url, functions } of result) {
      for (const { functionName, ranges } of functions) {
        const name = `${url} ${functionName} at ${ranges[0]!.startOffset}`;
        counts[name] = Math.max(...ranges.map(({ count }) => count)) / events;
      }
    }
  });
  return counts;
}
