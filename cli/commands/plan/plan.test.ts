import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const reports = `${fileURLToPath(new URL("../../../docs/example/tables.yaml", import.meta.url))}#Reports`;

function createCli(t: ExecutionContext) {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  return {
    directory,
    async run(line: string, ...more: string[]) {
      const output = await type(...line.split(" "), ...more);
      return { ...output, out: output.out.replaceAll("\u00a0", " ") };
    },
  };
}

const overloaded = "plan --wcu 100 --rate 120/s --writes 1 --no-report";

test("the answer comes first, with the limit, the start of throttling and the cost", async (t) => {
  const { code, out } = await createCli(t).run(overloaded);
  t.is(code, 0);
  t.regex(
    out,
    /^answer: No\. 16\.\d % of 10,368,000 requests in 1 day are throttled, starting .*: table my-table needs 120 WCU and has 100 provisioned\. It costs \$56\.94 per month/,
  );
});

test("--json has the totals at the top level", async (t) => {
  const plan = JSON.parse((await createCli(t).run(`${overloaded} --json`)).out);
  t.is(Math.round(plan.requests), 120 * 86_400);
  t.true(Math.abs(plan.throttledShare - 1 / 6) < 0.001);
  // 100 WCU at $0.00065 and 100 RCU at $0.00013 per hour, for 730 hours.
  t.is(plan.monthlyCost.toFixed(2), "56.94");
  t.false(plan.answer.isYes);
});

for (const [limits, code, word] of [
  ["--max-throttled 0.1%", 1, "No"],
  ["--max-throttled 20%", 0, "Yes"],
  ["--max-throttled 20% --max-cost 50", 1, "No"],
  ["--max-throttled 0.2 --max-cost $57", 0, "Yes"],
] as const) {
  test(`plan ${limits} exits with ${code}`, async (t) => {
    const output = await createCli(t).run(`${overloaded} --quiet ${limits}`);
    t.is(output.code, code);
    t.true(output.out.startsWith(`answer: ${word}.`), output.out);
  });
}

for (const [line, message] of [
  ["plan --max-throttled 1", /expected a percentage such as 0.1%/],
  ["plan --max-cost much", /expected dollars per month/],
  ["plan --out folder", /ends in .html/],
  ["plan --set burstSecond=1", /burstSeconds/],
  ["plan --scale 2", /--scale requires --workload/],
  ["run leader-crash --max-cost 5", /need my-table or a DynamoDB table/],
] as const) {
  test(`${line} is a usage error`, async (t) => {
    const { code, err } = await createCli(t).run(line);
    t.is(code, 254);
    t.regex(err, message);
  });
}

test("the page has the answer and CloudWatch's metric names", async (t) => {
  const { run, directory } = createCli(t);
  await run("plan --wcu 100 --rate 120/s --writes 1 --length 1h --out page.html");
  const page = readFileSync(join(directory, "page.html"), "utf8");
  t.regex(page, /needs 120 WCU and has 100 provisioned/);
  t.regex(page, /ConsumedWriteCapacityUnits/);
});

test("the command for the worst moment shows the same limit [slow]", async (t) => {
  const { run } = createCli(t);
  const plan = JSON.parse((await run(`${overloaded} --json`)).out);
  const { out } = await run(`${plan.worstMomentCommand.replace("npx quorate ", "")} --no-report`);
  t.regex(out, new RegExp(`^  requests .* throttled\\s+\\(${plan.limits[0].reason}`, "m"));
});

const shortRun = "run my-table --seed 1 --writes 1 --keys 100 --length 1s";

test("a short run says that its load cannot last, also with --quiet [slow]", async (t) => {
  const { run } = createCli(t);
  const line = `${shortRun} --rate 60/s --quiet --no-report`;
  const { code, out } = await run(line, "--table", reports);
  t.is(code, 0);
  t.regex(
    out,
    /^outcome: ▲ Cannot last: GSI by-author needs 60 WCU and sustains 1; .* per month$/m,
  );
  t.regex(out, /^verdict: holds/m);
  t.is((await run(`${line} --max-throttled 0.1%`, "--table", reports)).code, 1);
});

test("a throttled run answers no, on the page too, and keeps its verdict", async (t) => {
  const { run, directory } = createCli(t);
  const { code, out } = await run(`${shortRun} --wcu 5 --rate 100/s --json --out here`);
  const { verdict, capacity } = JSON.parse(out);
  t.deepEqual([code, verdict, capacity.isYes], [0, "holds", false]);
  t.true(capacity.throttledShare > 0.5);
  const page = readFileSync(join(directory, "here/report.html"), "utf8");
  const header = page.slice(page.indexOf("<header"), page.indexOf("</header>"));
  t.regex(header, /class="outcome">.*▲<\/span> No\. [\d.]+\s% of requests throttled</);
  t.notRegex(header, /holds|✔|elections/);
});

test("a run that stops early does not count its pending requests as failures [slow]", async (t) => {
  const line = "run my-table --seed 1 --rate 2000/s --length 5s --max-events 1000 --no-report";
  const answer = async (...more: string[]) => {
    const { code, out } = await createCli(t).run(line, "--json", ...more);
    return { code, ...JSON.parse(out).capacity };
  };
  const { code, isYes, sentence } = await answer();
  t.deepEqual([code, isYes], [2, true]);
  t.regex(sentence, /^Yes\. The table serves all .* stopped early/);
  t.like(await answer("--wcu", "100", "--max-throttled", "1%"), { code: 1, isYes: false });
});

test("a table with auto scaling is in service, unless --start says new [slow]", async (t) => {
  const line = "run my-table --seed 1 --wcu 5..1000 --rate 100/s --keys 100 --length 2s --json";
  const answer = async (...more: string[]) =>
    JSON.parse((await createCli(t).run(line, "--no-report", ...more)).out).capacity;
  // 30 writes and 70 eventually consistent reads per second at 70% need 43 WCU and 50 RCU.
  const inService = await answer();
  t.deepEqual([inService.isYes, inService.monthlyCost.toFixed(2)], [true, "25.15"]);
  t.true((await answer("--start", "new")).throttledShare > 0.3);
});

test("throttling starts with the first limit, even if a later one throttles more", async (t) => {
  const line = "plan --rate 6000/s --writes 1 --keys 100k --length 2h --json --no-report";
  const { answer, limits } = JSON.parse((await createCli(t).run(line)).out);
  // The four partitions of a new table serve 4,000 writes per second, whatever its burst capacity.
  t.is(limits[0].kind, "previous-peak");
  t.regex(
    answer.sentence,
    /starting (immediately|after [\d.]+\ss) and mostly after .* warm throughput/,
  );
});

test("a run that cannot be planned says so, and cannot pass a limit [slow]", async (t) => {
  const { run } = createCli(t);
  const line = `${shortRun} --wcu 100 --rate 30/s --set admission=adaptive --quiet --no-report`;
  t.regex((await run(line)).out, /whether this load can last, were not checked: .*admission/s);
  t.is((await run(`${line} --max-throttled 0.1%`)).code, 254);
});

test("a plan with likely transaction conflicts does not claim to serve every request", async (t) => {
  const line = "plan --rate 100/s --requests transact-add-one --keys 1 --quiet --no-report";
  const { out } = await createCli(t).run(line);
  t.regex(out, /is throttled\. About 27.* are transactions that a conflict cancels/);
});
