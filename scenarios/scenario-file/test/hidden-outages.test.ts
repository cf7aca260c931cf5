/** Outages that other clients' writes or a low write rate would hide, and the rows of the sides. */

import test from "ava";
import { describeOutages } from "../../../properties/outcome/fact-text.ts";
import { describeSide } from "../../../properties/outcome/side-text.ts";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(...lines: readonly string[]) {
  const { facts, verdict, measures } = (await runFile(lines.join("\n"))).result.cases[0]!;
  return {
    verdict,
    measures,
    facts: facts!,
    outage: facts!.outage,
    text: withPlainSpaces(describeOutages(facts!) ?? ""),
    sides: withPlainSpaces(facts!.sides?.map((side) => describeSide(side)[1]).join("\n") ?? ""),
  };
}

test("a slow link that stops one zone's writes is an outage", async (t) => {
  const lines = [
    "systems: dynamodb-partition:strong",
    "workload: {rate: 10/s, writes: 100%, length: 18s}",
    "faults: [{at: 2s, slow-link: 200ms, between: [c, [a, b]], for: 12s}]",
  ];
  const { text, verdict } = await run(...lines, "expect: {maxOutage: 5s}");
  t.regex(text, /^writes from zone c unavailable for (at least )?1[012][.\d]* s/);
  t.is(verdict, "broken");
  t.is((await run(...lines, "expect: {metrics: {longestOutage: {max: 5s}}}")).verdict, "broken");
});

test("an outage of the clients in a Region names the Region", async (t) => {
  const { text } = await run(
    "systems: mongodb:w:1+local",
    "topology: {regions: [east, west]}",
    "workload: {rate: 30/s, writes: 100%, length: 10s}",
    "client: {timeout: 300ms}",
    "faults: [{at: 2s, slow-link: 400ms, between: [east, west], for: 6s}]",
  );
  t.regex(text, /^writes from west unavailable for [56]/);
});

test("rare writes give wide bounds, without phases [slow]", async (t) => {
  const pause = (workload: string) =>
    run(
      "systems: mongodb:majority+linearizable",
      `workload: {${workload}, length: 30s}`,
      "client: {timeout: 300ms}",
      "faults: [{at: 1s, pause: leader, for: 20s}]",
    );
  for (const workload of ["rate: 2/s, writes: 10%", "rate: 0.3/s, writes: 100%"]) {
    const { text, outage } = await pause(workload);
    t.regex(text, /^writes unavailable for [\d.]+ s to [\d.]+ s/, workload);
    t.is(outage!.phases, undefined);
  }
  const { text, outage } = await pause("rate: 40/s, writes: 100%");
  t.regex(text, /^writes unavailable for \d/);
  t.truthy(outage!.phases);
});

test("a side's row accounts for requests that waited or were throttled [slow]", async (t) => {
  const isolate = async (length: string, ...lines: readonly string[]) =>
    (await run(...lines, `faults: [{at: 2s, isolate: c, for: ${length}}]`, "duration: 5s")).sides;
  const mongodb = ["systems: mongodb", "workload: {rate: 200/s}"];
  t.regex(await isolate("1s", ...mongodb), /zone c: served 0 %.* \d+ requests waited until/);
  t.regex(await isolate("150ms", ...mongodb), /zone c: sent \d+ requests? .* just after/);
  const throttled = ["systems: dynamodb", "table: {maxWcu: 1}", "client: {attempts: 1}"];
  t.regex(
    await isolate("1s", ...throttled, "workload: {rate: 20/s, writes: 100%, itemBytes: 20KB}"),
    /^zones a and b: served 0 % of (\d+) writes while partitioned, \1 writes throttled$/m,
  );
});

test("repeated outages have a count and a total [slow]", async (t) => {
  const repeat = (fault: string, length = "3s") =>
    run(
      "systems: dynamodb",
      "workload: {rate: 15/s, writes: 100%, length: 14s}",
      `faults: [{at: 1s, ${fault}, for: 4s}, {at: 11s, ${fault}, for: ${length}}]`,
    );
  t.regex(
    (await repeat("crash: routers", "2s")).text,
    /for [34]\.\d+ s \(longest of 2 outages, [56]\.\d+ s in total\)$/,
  );
  t.regex((await repeat("isolate: c")).text, /minority side only \(longest of 2 outages\)$/);
});

test("an outage among throttled writes has wide bounds [slow]", async (t) => {
  const { text } = await run(
    "systems: dynamodb",
    "table: {wcu: 1}",
    "workload: {rate: 10/s, writes: 100%, itemBytes: 3KB, clients: 1, length: 12s}",
    "client: {timeout: 300ms}",
    "faults: [{at: 3s, crash: followers, for: 5s}]",
  );
  t.regex(text, /^writes unavailable for 3\.59 s to 9\.01 s$/);
});

test("a side's row leaves out unsupported writes, even if they time out", async (t) => {
  const isolate = (requests: string) =>
    run(
      "systems: dynamo",
      `workload: {rate: 30/s, requests: ${requests}, length: 4s}`,
      "client: {timeout: 300ms, attempts: 1}",
      "faults: [{at: 1s, isolate: c, for: 2s}]",
    );
  const { sides } = await isolate("{put-if-unchanged: 1, get: 1}");
  t.regex(sides, /zone c: .* \d+ unsupported requests not counted/);
  t.notRegex(sides, /of \d+ write/);
  const { facts, measures } = await isolate("{put-if-unchanged: 1, put: 1}");
  const { sent, served, unsupported } = facts.sides![0]!.writes;
  t.true(served > 0);
  t.is(measures.majorityWritesServed!.value, served / (sent + unsupported!));
});

test("a side names its clients' zones if another fault isolates their nodes", async (t) => {
  const { sides } = await run(
    "systems: dynamodb",
    "workload: {rate: 10/s, length: 5s}",
    "faults: [{at: 1s, isolate: c, for: 1s}, {at: 3s, isolate: followers, for: 1s}]",
  );
  t.regex(sides, /^zones a and b, at 1 s: .*\nzone c, at 1 s: /);
});
