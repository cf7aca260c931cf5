/** Writes one page of each kind, as a user would get it. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ExecutionContext } from "ava";
import * as fc from "fast-check";
import { everyScenarioHolds } from "../../api/index.ts";
import { writeFailurePage } from "../../aws/failure-text/write-failure-page.ts";
import { renderSuitePage } from "../../reports/study/suite-page.ts";
import { withFixedSeed } from "../../scenarios/property-tests/fixed-seed.test-helper.ts";
import { createTestCli, type TestCli } from "../commands.test-helper.ts";

const failover = {
  systems: ["dynamodb"],
  workload: { rate: "20/s", writes: "50%", keys: 5 },
  faults: [{ at: "1s", crash: "leader" }],
  duration: "6s",
  expect: { maxOutage: "7s" },
};
const files = {
  "failover.yaml": failover,
  "two.yaml": { ...failover, systems: ["dynamodb", "cassandra:ONE"], expect: {} },
  "ledger.yaml": { systems: ["postgres:local"], workload: { rate: "5/s" } },
};

type Writer = (cli: TestCli, t: ExecutionContext) => Promise<string> | string;

/** The last command writes the page. */
const run =
  (page: string, ...lines: readonly string[]): Writer =>
  async ({ type, directory }, t) => {
    for (const line of lines) {
      const { code, out, err } = await type(...line.split(" "));
      t.true(code <= 2, out + err);
    }
    return join(directory, page);
  };

const writers = {
  report: run("o/report.html", "run two.yaml --seed 1 --out o"),
  comparison: run("o/report.html", "compare cp-vs-ap --seed 2 --out o"),
  "comparison over seeds": run("o/report.html", "compare two.yaml --seeds 1..2 --out o"),
  study: run("o/sweep.html", "run failover.yaml --vary leaderLease=1s,4s --seeds 3 --out o"),
  matrix: run("o/sweep.html", "run ledger.yaml --faults each --out o"),
  sweep: run("o/sweep.html", "fuzz dynamo --seeds 4 --out o"),
  plan: run("plan.html", "plan --rate 200/s --wcu 50 --duration 1h --out plan.html"),
  animation: run("film.html", "film failover.yaml --seed 1 --out film.html"),
  overview: run("o/overview.html", "run leader-election failover.yaml --seed 7 --out o"),
  "list of stored runs": run(
    "store/index.html",
    ...[
      "failover.yaml --seed 2",
      "two.yaml --seed 1",
      "failover.yaml --seed 1",
      "failover.yaml --seed 3",
    ].map((words) => `run ${words}`),
    "stored",
  ),
  property: ({ directory }) => {
    const draws = fc.constantFrom(10, 20, 30).map((rate) => ({ ...failover, workload: { rate } }));
    const page = join(directory, "property.html");
    withFixedSeed(everyScenarioHolds)(draws, { runs: 3, page });
    return page;
  },
  suite: ({ directory }) => {
    const entries = [1, 2].map((position) => ({
      ...{ testFile: "orders.test.js", position, title: `property ${position}` },
      ...{ page: "page.html", summary: undefined },
    }));
    writeFileSync(join(directory, "index.html"), renderSuitePage(entries));
    return join(directory, "index.html");
  },
  program: ({ directory }) => {
    const message = `expected ${"a long value, ".repeat(40)}but found none`;
    const failure = { seed: 1, message, faults: [], calls: [], replay: "node app.js" };
    return writeFailurePage({ ...failure, output: message }, "page.html", directory);
  },
} satisfies Record<string, Writer>;

export type PageKind = keyof typeof writers;
export const pageKinds = Object.keys(writers) as PageKind[];

/** Returns the page's address, and a command line in its folder. */
export async function writePage(t: ExecutionContext, kind: PageKind) {
  const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
  const cli = createTestCli(t).with({ scenarios });
  for (const [name, file] of Object.entries(files))
    writeFileSync(join(cli.directory, name), JSON.stringify(file));
  return { url: pathToFileURL(await writers[kind](cli, t)).href, cli };
}
