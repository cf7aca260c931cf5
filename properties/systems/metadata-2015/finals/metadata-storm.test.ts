/** Tests the metadata service checks on small fleets with known results. */

import test from "ava";
import { crash } from "../../../../sim/faults/crash.ts";
import { networkPartition } from "../../../../sim/faults/cut.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { type Bug, bugs } from "../../../../sim/systems/metadata-2015/bugs.ts";
import { runFleet } from "../../../../sim/systems/metadata-2015/fleet.test-helper.ts";
import type { Config } from "../../../../sim/systems/metadata-2015/settings.ts";
import { type FinalCheck, type Finding, runCheck } from "../../../contracts/property.ts";
import { metadataFleetRecovers } from "./metadata-fleet-recovers.ts";
import { metadataLeasesWithinGrants } from "./metadata-leases-within-grants.ts";
import { metadataOverloadEnds } from "./metadata-overload-ends.ts";
import { metadataServingRequiresALease } from "./metadata-serving-requires-a-lease.ts";
import { metadataWorkIsConstant } from "./metadata-work-is-constant.ts";

const disruption = { from: seconds(20), until: seconds(22) };
const timeline = { disruption, within: seconds(30), until: seconds(90) };
const recovers = metadataFleetRecovers(timeline);
const overloadEnds = metadataOverloadEnds(timeline);
const constant = metadataWorkIsConstant({ stretch: seconds(4), until: timeline.until });
const storm: readonly FaultSpec[] = [
  networkPartition({ groups: [["metadata"], ["a"]], ...disruption }),
];

/** Thirty servers and one core, which is a quarter of the 2015 fleet model. */
function runChecks(
  property: FinalCheck,
  config: Partial<Config>,
  faults: readonly FaultSpec[] = storm,
  until = timeline.until,
): Finding {
  const options = { servers: 30, config: { metadataCores: 1, ...config }, faults };
  const { world, marks } = runFleet(until, options);
  return runCheck(property, world, marks);
}

test("an endless retry storm fails both recovery checks, which report the numbers", (t) => {
  const fleet = runChecks(recovers, {});
  t.is(fleet.verdict, "broken");
  t.is(fleet.at, (disruption.until + timeline.within) as typeof fleet.at);
  t.regex(
    fleet.reason,
    /^at 52 s, 30 of 30 servers were out of service; servers out of service: 100 % at the peak, 100 % at the end/,
  );
  const load = runChecks(overloadEnds, {});
  t.is(load.verdict, "broken");
  // 30 servers each request 200 ms of CPU per second, on one core.
  t.regex(load.reason, /at most 600 % from 52 s on$/);
});

test("the phases of a storm are reported with their times, as is the absence of a storm", (t) => {
  t.regex(
    runChecks(recovers, {}).reason,
    /; 20 s network outage until 22 s; 20 s membership requests peak at 30 per second; from \d+ s on, every membership request times out; [\d.]+ s first server out of service; [\d.]+ s peak of 30 of 30 servers out of service; 90 s still 30 out of service$/,
  );
  t.regex(
    runChecks(recovers, { retryBackoff: true }).reason,
    /peak of 30 of 30 servers out of service; [\d.]+ s last server back in service$/,
  );
  t.regex(runChecks(recovers, { constantWork: true }).reason, /; no server leaves service$/);
});

test("without a storm both checks hold, and the load matches the expected sum", (t) => {
  t.is(runChecks(recovers, {}, []).verdict, "holds");
  const load = runChecks(overloadEnds, {}, []);
  t.is(load.verdict, "holds");
  t.regex(load.reason, /^the load was (5\d|6\d) % of capacity before/);
});

test("requests spike in a storm, so the work is constant only if membership is pushed", (t) => {
  t.is(runChecks(constant, {}).verdict, "broken");
  const pushed = runChecks(constant, { constantWork: true });
  t.is(pushed.verdict, "holds");
  // 30 or 31 pushes in 4 s take 600 to 620 ms of CPU time.
  t.is(pushed.reason, "the load was between 15 % and 16 % of capacity in 23 intervals");
});

test("all verdicts are unknown if the run ends too early or lost its logs", (t) => {
  const early = seconds(40);
  for (const property of [recovers, overloadEnds, constant]) {
    t.is(runChecks(property, {}, storm, early).verdict, "unknown", property.name);
  }
  const crashed = [crash({ machine: "storage-a-01", from: seconds(5), until: seconds(6) })];
  const all = [recovers, overloadEnds, constant];
  for (const property of [...all, metadataLeasesWithinGrants, metadataServingRequiresALease]) {
    const { verdict, reason } = runChecks(property, {}, crashed);
    t.is(verdict, "unknown");
    t.is(reason, "storage-a-01 restarted and lost its log");
  }
});

test("the verdict is unknown if the service was overloaded before the disruption", (t) => {
  const { verdict } = runChecks(overloadEnds, { renewalInterval: seconds(5) });
  t.is(verdict, "unknown");
});

const catchers: Readonly<Record<Bug, { property: FinalCheck; config: Partial<Config> }>> = {
  "serve-without-lease": { property: metadataServingRequiresALease, config: {} },
  "lease-from-receipt": { property: metadataLeasesWithinGrants, config: { indexesPerTable: 0 } },
  "full-list-to-the-lagging": { property: constant, config: { constantWork: true } },
};

for (const [name, { property, config }] of Object.entries(catchers)) {
  const bug = name as Bug;

  test(`${bug} is caught by ${bugs[bug].caughtBy}: ${bugs[bug].mistake}`, (t) => {
    t.is(property.name, bugs[bug].caughtBy);
    t.is(runChecks(property, { ...config, bugs: [bug] }).verdict, "broken");
    t.is(runChecks(property, config).verdict, "holds", "with the bug switched off");
  });
}

test("an overload in the last, partial interval is found", (t) => {
  const late = networkPartition({
    groups: [["metadata"], ["a"]],
    from: seconds(82),
    until: seconds(84),
  });
  t.is(runChecks(overloadEnds, {}, [late]).verdict, "broken");
});
