/** The lines, pictures and cells of one page describe the same thing. */

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { checkBothLayouts, openBrowser, openPage } from "../../../reports/browser.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { getOpenText } from "../../test/file-fuzzer/page-oracle.test-helper.ts";

/** Runs a command on `file`, which it names as file.yaml. */
async function run(t: ExecutionContext, line: string, file = "") {
  const { type, directory } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  writeFileSync(join(directory, "file.yaml"), file);
  const { out, err } = await type(...line.split(" "), "--jobs", "1", "--out", "o");
  const page = readdirSync(join(directory, "o")).find((name) => name.endsWith(".html"));
  t.truthy(page, err);
  const html = readFileSync(join(directory, "o", page!), "utf8");
  return { html, out: out.replace(/\s+/g, " "), text: getOpenText(html).replace(/\s+/g, " ") };
}

test("no served write is drawn below the bracket of an outage [needs chromium]", async (t) => {
  const { html } = await run(t, "run leader-crash --seed 3");
  const { page } = await openPage(t, await openBrowser(t), html);
  t.regex(
    await page.locator("#lead .canvas").first().innerText(),
    /no writes for 1\.65\ss \(1\.69\ss from zone a\)/,
  );
  // Samples the first row just above its axis, from before the bracket to after it.
  const isServed = await page.evaluate<readonly boolean[]>(`(() => {
    const svg = document.querySelector("#lead .canvas svg");
    const { x, width } = svg.querySelector(".span").getBBox();
    const y = svg.querySelector(".rule").getBBox().y - 0.3;
    const areas = [...svg.querySelectorAll(".as-area:not(.is-failure)")];
    const places = [x - 1, ...Array.from({ length: width - 1 }, (_, at) => x + at + 1), x + width + 1];
    return places.map((x) => areas.some((area) => area.isPointInFill(new DOMPoint(x, y))));
  })()`);
  t.regex(isServed.map(Number).join(""), /^10{50,}1$/);
});

test("the setup line and the first violation are true of every case [slow]", async (t) => {
  const { out, text, html } = await run(
    t,
    "run file.yaml --seed 1",
    `systems: [dynamodb, cassandra:ONE, postgres:local]
workload: { rate: 10/s, keys: 5 }
faults: [{ at: 1s, partition: [leader-zone, other-zones], for: 40s }]
duration: 45s
expect: { holds: [acknowledged-writes-survive, no-stale-reads] }`,
  );
  for (const each of [out, text])
    t.true(
      each.includes("From 1 s to 41 s, the leader's zone was partitioned from the other zones."),
    );
  for (const zone of ["a", "b"]) t.true(html.includes(`zone ${zone} was partitioned from`));
  t.regex(html, /#case=3[^"]*">Jump to the first lost write, at 2\.052\ss/);
});

const failingFunction = `systems: [dynamodb]
table:
  stream: new-image
  consumers: [{ name: search, kind: archive, function: { fails-during: 1s..2s } }]
workload: { rate: 10/s, writes: 100% }
duration: 3s`;

for (const line of [
  "run file.yaml --seed 1",
  "run file.yaml --seeds 2",
  "compare file.yaml --seed 1",
])
  test(`the setup line of ${line} has the period in which a function fails [slow]`, async (t) => {
    const { out, text } = await run(t, line, failingFunction);
    for (const each of [out, text]) {
      t.true(each.includes("From 1 s to 2 s, every call of the function search failed."), each);
      t.notRegex(each, /No faults?\./);
    }
  });

test("the headline of a study that failed begins with the failure [slow]", async (t) => {
  const { text } = await run(
    t,
    "run file.yaml --vary leaderLease=1s,4s --seeds 2",
    `systems: [dynamodb]
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 1s, crash: leader }]
duration: 6s
expect: { maxOutage: 3s }`,
  );
  t.regex(
    text,
    /✖ Only leaderLease = 1s meets the expectations on the 2 seeds that ran, and not 4s/,
  );
});

test("a matrix cell has the color of a lasting outage only if it states one [needs chromium]", async (t) => {
  const { html } = await run(
    t,
    "run file.yaml --faults each",
    "systems: [dynamodb-partition]\nworkload: { rate: 10/s, writes: 100% }",
  );
  const { page } = await openPage(t, await openBrowser(t), html);
  const read = (selector: string) => page.locator(`#summary .tinted td${selector}`).allInnerTexts();
  const [lasting, brief] = [
    await read(".is-degraded:not(.is-transient)"),
    await read(".is-transient"),
  ];
  t.true(lasting.length > 0 && brief.length > 0);
  for (const text of lasting) t.regex(text, /until the fault ends/);
  for (const text of brief) t.notRegex(text, /until the fault ends/);
  await checkBothLayouts(t, page);
});
