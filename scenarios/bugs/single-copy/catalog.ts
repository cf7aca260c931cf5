/**
 * The injectable bugs of the single-machine system. This file is also an example of a bug catalog.
 */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/single-copy/bugs.ts";
import { type BugCatalog, createBugDefiner } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { singleCopy } from "../../systems/single-copy.ts";

/** Reads and writes on a machine that has a slow disk and loses power every two seconds. */
const createReproduction = (keys: number): Scenario =>
  scenario({
    name: "shows-a-bug-of-a-single-copy",
    question: "Does a single machine keep its writes across restarts and return the latest value?",
    source: "bugs.ts",
    topology: {
      zones: [{ name: "a", machines: 1, clients: 3 }],
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
    },
    workload: openLoop({
      arrivals: poisson({ perSecond: 200 }),
      mix: { get: 0.5, put: 0.5 },
      reads: "strong",
      keys: uniformKeys({ keys }),
    }),
    faults: [
      slowDisk({ machine: "store", factor: 50, from: seconds(0), until: seconds(6) }),
      ...[1, 3, 5].map((second) =>
        crash({ machine: "store", from: seconds(second), until: seconds(second + 0.2) }),
      ),
    ],
    duration: seconds(6),
    seeds: { first: 1, count: 20 },
    cases: [{ system: singleCopy(), expect: [] }],
  });

/** With four items, each is soon read again. With 400, few are overwritten. */
const [fewItems, manyItems] = [4, 400];

const smallGroup = (): Scenario => createReproduction(fewItems);
const defineBug = createBugDefiner(bugs, createReproduction);

export default [
  { ...defineBug("reads-from-a-late-copy", linearizable, fewItems), smallGroup },
  { ...defineBug("answer-before-the-disk", linearizable, fewItems), smallGroup },
  { ...defineBug("last-write-lost-at-restart", acknowledgedWritesSurvive, manyItems), smallGroup },
] satisfies BugCatalog;
