/** Sends the progress of long tests to standard error. */

import { createRequire } from "node:module";
import { setProgressOutput } from "../scenarios/engine/testing/progress.ts";

// An import would evaluate every lazy export of the module.
const { writeSync }: typeof import("node:fs") = createRequire(import.meta.url)("node:fs");

setProgressOutput({
  now: () => performance.now(),
  write(line) {
    try {
      // Test runners and worker threads hold back `process.stderr` until a synchronous test returns.
      writeSync(2, line);
    } catch {
      // A full or closed pipe must not fail the test.
    }
  },
});
