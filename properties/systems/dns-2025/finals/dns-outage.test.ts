/** Tests the DNS outage checks on runs with a known timeline, and on the scenario itself. */

import test from "ava";
import dnsOutage from "../../../../scenarios/catalog/operations/dns-outage-of-2025.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { crash } from "../../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import { type Bug, bugs } from "../../../../sim/systems/dns-2025/bugs.ts";
import { dnsService } from "../../../../sim/systems/dns-2025/dns-service.ts";
import type { Config } from "../../../../sim/systems/dns-2025/settings.ts";
import {
  runDns,
  slowEnactor,
  type WorldOptions,
} from "../../../../sim/systems/dns-2025/world.test-helper.ts";
import { type FinalCheck, type Finding, runCheck } from "../../../contracts/property.ts";
import { monitorInvariants } from "../../../recorders/invariant-monitor.ts";
import { computeDnsMetrics } from "../checks.ts";
import { activePlanExists } from "../invariants/active-plan-exists.ts";
import { dnsClientsRecover } from "./dns-clients-recover.ts";
import { dnsPlansApplyInOrder } from "./dns-plans-apply-in-order.ts";
import { dnsRegionalEndpointResolves } from "./dns-regional-endpoint-resolves.ts";
import { buildDnsTimeline, type DnsTimeline } from "./dns-timeline.ts";

/** Enactor a checks its plan at 43.3 s and updates the regional record at 54.1 s. */
const held = [slowEnactor("a", 41, 57, ms(380))];

const finals = [dnsRegionalEndpointResolves, dnsPlansApplyInOrder, dnsClientsRecover];

function judged(property: FinalCheck, options: WorldOptions, until = seconds(70)): Finding {
  const { world, marks } = runDns(until, options);
  return runCheck(property, world, marks);
}

function watched(options: WorldOptions, until = seconds(70)): Finding {
  const watch = monitorInvariants([activePlanExists]);
  const { world } = runDns(until, { ...options, observers: [watch.observer] });
  return watch.findings(world)[0]!.finding;
}

test("without a fix, the race violates every check of the record, with the time and cause", (t) => {
  const resolves = judged(dnsRegionalEndpointResolves, { faults: held }, seconds(130));
  t.is(resolves.verdict, "broken");
  t.is(resolves.at! / 1_000_000, 56.02);
  t.regex(
    resolves.reason,
    /^43\.714 s enactor-a checks that plan 218 is the newest; 54\.\d+ s it replaces plan 249 with plan 218; 56\.020 s cleanup deletes plan 218, which empties the DNS record; \d+ later updates fail; 117\.\d+ s record restored manually$/,
  );
  const back = judged(dnsPlansApplyInOrder, { faults: held });
  t.is(back.verdict, "broken");
  t.regex(back.reason, /enactor-a replaced plan 233 with the older plan 218 at endpoint 3/);
  const exists = watched({ faults: held });
  t.is(exists.verdict, "broken");
  t.regex(exists.reason, /refers to plan 218, which is not among the \d+ stored plans/);
});

test("either fix preserves the plan, but only compare-and-set prevents a rollback to an older plan", (t) => {
  const compares: WorldOptions = { faults: held, config: { recordUpdateCheck: "compare-and-set" } };
  const keeps: WorldOptions = { faults: held, config: { cleanupPolicy: "keep-referenced" } };
  for (const options of [compares, keeps]) {
    t.is(watched(options).verdict, "holds");
    t.is(judged(dnsRegionalEndpointResolves, options).verdict, "holds");
  }
  t.is(judged(dnsPlansApplyInOrder, compares).verdict, "holds");
  t.is(judged(dnsPlansApplyInOrder, keeps).verdict, "broken");
  t.regex(judged(dnsRegionalEndpointResolves, compares).reason, /and was rejected$/);
  t.regex(judged(dnsRegionalEndpointResolves, keeps).reason, /endpoint 10 .* and was applied$/);
});

test("if no enactor is late, verdicts are unknown and there are no metrics", (t) => {
  for (const property of finals) t.is(judged(property, {}).verdict, "unknown", property.name);
  t.deepEqual(computeDnsMetrics(runDns(seconds(70)).world), {});
  t.is(watched({}, seconds(3)).verdict, "unknown", "no record has been changed yet");
  t.is(watched({}, seconds(30)).verdict, "holds");
});

test("all verdicts are unknown if the DNS service has lost its log", (t) => {
  const faults = [...held, crash({ machine: "dns", from: seconds(60), until: seconds(61) })];
  for (const property of finals) {
    const { verdict, reason } = judged(property, { faults });
    t.is(verdict, "unknown");
    t.is(reason, "dns restarted and lost its log");
  }
});

test("reports the metrics of an outage, and of a race that causes no outage", (t) => {
  const figures = computeDnsMetrics(runDns(seconds(130), { faults: held }).world);
  t.like(figures.emptyDnsRecordDuration, { value: 60.988, unit: "s" });
  t.true(figures.timeToRepair!.value > 62.8 && figures.timeToRepair!.value < 62.9);
  t.true(figures.staleDnsUpdateDelay!.value > 10.4 && figures.staleDnsUpdateDelay!.value < 10.5);
  t.is(figures.dnsLookupsFailed, undefined, "nobody has looked it up");
  const config = { recordUpdateCheck: "compare-and-set" } as const;
  const prevented = computeDnsMetrics(runDns(seconds(130), { faults: held, config }).world);
  t.like(prevented.emptyDnsRecordDuration, { value: 0 });
  t.is(prevented.timeToRepair, undefined);
  t.true(prevented.staleDnsUpdateDelay!.value > 3);
  const going = computeDnsMetrics(runDns(seconds(70), { faults: held }).world);
  t.true(going.emptyDnsRecordDuration!.value > 13.9 && going.emptyDnsRecordDuration!.value < 14);
});

/**
 * The conditions that trigger each bug. Enactors b and c run the cleanup that races with a's
 * update, if there is one.
 */
const ground: Readonly<Record<Exclude<Bug, "empty-answer-kept-for-ever">, WorldOptions>> = {
  "expects-whatever-is-there": { faults: held, config: { recordUpdateCheck: "compare-and-set" } },
  "age-from-the-newest-plan": { config: { recordUpdateCheck: "compare-and-set" } },
  // There is one record. Enactor c is also slow: it lists plans at 50 s and deletes them at 54 s.
  // Enactor a updates the record at 52 s.
  "references-read-too-early": {
    faults: [
      slowEnactor("a", 31, 60, seconds(6.22)),
      slowEnactor("c", 35, 60, seconds(2)),
      crash({ machine: "enactor-b", from: seconds(10), until: seconds(60) }),
    ],
    config: {
      cleanupPolicy: "keep-referenced",
      endpoints: 1,
      retainedGenerations: 5,
      enactorRequestTimeout: seconds(30),
    },
  },
};

const caught = (bug: keyof typeof ground, config: Partial<Config>): Finding => {
  const options = { ...ground[bug], config: { ...ground[bug].config, ...config } };
  return bugs[bug].caughtBy === activePlanExists.name
    ? watched(options)
    : judged(finals.find(({ name }) => name === bugs[bug].caughtBy)!, options);
};

for (const name of Object.keys(ground)) {
  const bug = name as keyof typeof ground;

  test(`${bug} is caught by ${bugs[bug].caughtBy}: ${bugs[bug].mistake}`, (t) => {
    t.is(caught(bug, { bugs: [bug] }).verdict, "broken");
    t.is(caught(bug, {}).verdict, "holds", "with the bug switched off");
  });
}

test("empty-answer-kept-for-ever is caught by dns-clients-recover when clients retry [slow]", (t) => {
  const asIn2025 = { ...dnsOutage, cases: dnsOutage.cases.slice(0, 1) };
  const verdictWith = (changes: Readonly<Record<string, string>>) =>
    runScenario(asIn2025, {
      seed: 1,
      settings: changes,
      mode: "fast",
      record: false,
    }).recording.result.cases[0]!.properties.find(({ name }) => name === dnsClientsRecover.name)!
      .verdict;
  const { caughtBy }: { readonly caughtBy: string } = bugs["empty-answer-kept-for-ever"];
  t.is(dnsClientsRecover.name, caughtBy);
  t.is(verdictWith({ bug: "empty-answer-kept-for-ever" }), "broken");
  t.is(verdictWith({}), "holds");
});

test("recovery is unknown if a pool or an earlier outage could not be checked", (t) => {
  const { world, marks } = runDns(seconds(130), { faults: held });
  const { dns, pools } = buildDnsTimeline(world) as DnsTimeline;
  const recovered = {
    rejected: 1,
    lastRejectedAt: dns.empty[0]!.until,
    cached: { addresses: ["a"] },
  };
  const evaluate = (property: FinalCheck, poolCount: number, changes: object = {}) => {
    const playing = (role: unknown) =>
      role === dnsService
        ? [{ state: { ...dns, ...changes } }]
        : pools.slice(0, poolCount).map(() => ({ state: recovered }));
    return runCheck(property, { instancesOf: playing } as unknown as typeof world, marks).verdict;
  };
  t.is(evaluate(dnsClientsRecover, 3), "holds");
  t.is(evaluate(dnsClientsRecover, 2), "unknown");
  t.is(evaluate(dnsClientsRecover, 3, { empty: [...dns.empty, ...dns.empty] }), "unknown");
  t.is(evaluate(dnsPlansApplyInOrder, 3, { late: [] }), "unknown");
});
