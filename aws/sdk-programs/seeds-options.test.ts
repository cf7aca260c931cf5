import test from "ava";
import { everySeedPasses } from "./every-seed-passes.ts";
import type { SeedsOptions } from "./seeds-options.ts";

const target = { process: "program", call: 1 };
const invalidOptions: readonly (readonly [object, RegExp])[] = [
  [{ fault: "none" }, /unknown option "fault" for everySeedPasses\(\): did you mean faults\?/],
  [{ faults: "off" }, /invalid faults "off": expected random, strict, hard or none/],
  [{ faults: "strikt" }, /did you mean strict\?/],
  [{ faults: false }, /invalid faults false/],
  [{ seeds: 1.5 }, /invalid seeds 1.5/],
  [{ seeds: ["7"] }, /invalid seeds/],
  [{ seeds: [] }, /at least one seed/],
  [{ lag: 500 }, /invalid lag 500: expected a duration/],
  [{ calm: "yes" }, /invalid calm 'yes'/],
  [{ page: true }, /invalid page true/],
  [{ faults: [{ ...target, kind: "lose-respons" }] }, /the nearest is "lose-response"/],
  [{ faults: [{ ...target, kind: "delay-request" }] }, /"ms" is missing/],
  [{ faults: [{ ...target, kind: "throttle", cal: 1 }] }, /no field "cal"; the nearest is "call"/],
  [{ faults: [{ ...target, kind: "throttle", process: "progam" }] }, /the nearest is "program"/],
  [{ faults: [{ ...target, kind: "crash-process", at: "before-request", ms: 1 }] }, /main program/],
  [{ faults: [{ kind: "crsh", machine: "x", from: 0, until: 1 }] }, /the nearest is "crash"/],
];

test("invalid options are rejected with their cause, not reported as a failing seed", async (t) => {
  for (const [options, message] of invalidOptions) {
    const run = everySeedPasses(async () => {}, { seeds: 1, ...options } as SeedsOptions);
    await t.throwsAsync(run, { instanceOf: RangeError, message });
  }
});
