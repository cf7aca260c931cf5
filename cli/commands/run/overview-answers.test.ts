/** The answer, the charts and the table of each topic agree at every value of its controls. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { parseHTML } from "linkedom";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { rerunSection } from "./overview-rerun.ts";

const normalize = (text: string | null) => text!.replace(/\s+/g, " ").trim();

function readSection(html: string) {
  const section = parseHTML(html).document.querySelector(".scenario")!;
  const list = (selector: string, parent = section) => [...parent.querySelectorAll(selector)];
  const read = (selector: string, parent = section) =>
    list(selector, parent).map(({ textContent }) => normalize(textContent));
  return {
    answer: read(".lesson p").join(" "),
    setup: read(".setup").join(),
    charts: read(".charts figcaption").map((text) => text.replace(/ \(.*\)$/, "")),
    details: read(".scorecard span.under"),
    rows: list(".scorecard tbody tr").map((row) => {
      const [heading] = list("th", row);
      const [name, detail] = [heading!.firstChild, heading!.querySelector(".soft")];
      const cells = read("td b", row).map((text) => text.replace(/^[▲✖] /, ""));
      return { name: normalize(name!.textContent), detail: detail?.textContent, cells };
    }),
  };
}

type Row = ReturnType<typeof readSection>["rows"][number];

const describeOutage = (cell: string) =>
  cell === "None seen"
    ? "no write outage"
    : `writes unavailable for ${cell.replace("Unfinished after", "at least")}`;

/** The phrases that each topic's answer must have, given its table. */
const phrases: Record<string, (rows: readonly Row[]) => readonly string[]> = {
  "leader-election": ([crash, , cutOff]) => [
    `For ${crash!.cells[0]} when the leader crashes`,
    `Cutting off a follower left ${describeOutage(cutOff!.cells[0]!)}`,
  ],
  "quorum-writes": (rows) => {
    const find = (name: string) => rows.find((row) => row.name === name)!.cells;
    const { name, cells } = rows[0]!;
    return [
      `At W=1, a failover lost ${Number.parseInt(find("W=1, failover")[0]!, 10)} acknowledged`,
      `At W=3, one crash left ${describeOutage(find("W=3, one down")[1]!)}`,
      `At ${name.split(",")[0]}, one crash left ${describeOutage(cells[1]!)}`,
    ];
  },
  "cp-vs-ap": ([dynamodb, dynamo, cassandra]) => [
    `reads ${dynamodb!.detail}`,
    `Dynamo ${dynamo!.detail}`,
    `${cassandra!.name.replace(" ", " at ")} ${cassandra!.detail}`,
  ],
  "gsi-lag": ([healthy, crash, small]) => [
    `By ${healthy!.cells[0]} when healthy`,
    `up to ${crash!.cells[1]} after its leader crashed`,
    `up to ${small!.cells[1]} ${small!.name.replace("GSI ", "")}`,
  ],
  "hot-partition-throttling": ([one, sharded]) => [
    `throttled ${one!.cells[0]!.replace("None", "0 %")},`,
    `or ${sharded!.cells[0]!.replace("None", "0 %")} ${sharded!.name.replace("key in", "with")}`,
  ],
};

for (const name of coreScenarios)
  test(`the answer of ${name} follows every control, and each case has one chart [slow]`, async (t) => {
    const { type, directory } = createTestCli(t).with({
      scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
    });
    const flags = "--seed 7 --jobs 1 --json --report-only --out o".split(" ");
    const { out } = await type("run", name, "healthy-day", ...flags);
    const html = readFileSync(join(directory, "o/overview.html"), "utf8");
    const source = JSON.parse(/id="scenario-1-source">(.*?)</.exec(html)![1]!);
    const original = readSection(html);
    t.notRegex(original.setup, /changed/i);
    for (const control of (JSON.parse(out).runs[0] as RunResult).controls!) {
      const answers = new Set<string>();
      for (const value of control.values) {
        const request = { id: "scenario-1", source, values: { [control.name]: value } };
        const { answer, charts, rows, details } =
          value === control.default ? original : readSection(await rerunSection(request));
        const context = `${control.name}=${value}: ${answer}`;
        for (const phrase of phrases[name]!(rows))
          t.true(answer.includes(phrase), `${context} lacks "${phrase}"`);
        t.deepEqual(charts.toSorted(), rows.map((row) => row.name).sort(), context);
        t.false(details.includes("details"), context);
        answers.add(answer);
      }
      t.is(answers.size, control.values.length, control.name);
    }
  });
