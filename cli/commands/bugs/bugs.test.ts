import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { exitCode } from "../../process/exit-code.ts";

test("a bug is caught in its reproduction scenario and under random faults, and is shrunk [slow]", async (t) => {
  const { code, out } = await createTestCli(t).type("bugs", "--bug", "ack-before-quorum", "--json");
  t.is(code, exitCode.holds);
  const document = JSON.parse(out);
  t.deepEqual(document.canary, {
    bug: "ack-before-quorum",
    caughtBy: "acknowledged-is-durable",
    caught: true,
  });
  const [row, ...more] = document.bugs;
  t.deepEqual(more, []);
  t.like(row, { grounds: { seeds: 1, seed: 1 }, swarm: { seeds: 1 }, falseAlarms: [] });
  t.true(row.swarm.broken.includes("acknowledged-is-durable"));
  t.true(row.shrunk.operations <= 3 && row.shrunk.faults === 0 && row.shrunk.length < 1_000_000);
});

test("a bug that is not found within the seed limit is reported as unknown [slow]", async (t) => {
  const { code, out } = await createTestCli(t).type(
    ...["bugs", "--bug", "ballot-forgotten-in-a-crash", "--seeds", "1", "--no-swarm"],
  );
  t.is(code, exitCode.unknown);
  t.regex(out, /^ballot-forgotten-in-a-crash {2}> 1 .* promises-are-kept$/m);
  t.regex(out, /verdict: unknown — 0 of 1 bug was caught, and no check failed without a bug\.$/m);
});

test("the table shows the check that caught a bug [slow]", async (t) => {
  const words = "bugs --system single-copy --bug reads-from-a-late-copy --no-shrink --no-swarm";
  const { code, out } = await createTestCli(t).type(...words.split(" "));
  t.is(code, exitCode.holds);
  t.regex(out, /reads-from-a-late-copy {2,}1 .* linearizable$/m);
});

test("an unknown bug is rejected with the nearest name", async (t) => {
  const { code, err } = await createTestCli(t).type("bugs", "--bug", "ack-before-quorun");
  t.is(code, exitCode.usage);
  t.is(err, 'quorate: unknown bug "ack-before-quorun": did you mean ack-before-quorum?\n');
  const other = await createTestCli(t).type(
    "bugs",
    "--main",
    "--bug",
    "dns-2025/references-read-too-early",
  );
  t.is(other.code, exitCode.usage);
  t.is((await createTestCli(t).type("bugs", "--seeds", "0")).code, exitCode.usage);
});

test("bugs can be selected by system, or by name within a system [slow]", async (t) => {
  const { type } = createTestCli(t);
  const { code, out } = await type("bugs", "--system", "single-copy", "--no-shrink", "--json");
  t.is(code, exitCode.holds);
  const { canary, bugs } = JSON.parse(out);
  t.like(canary, { bug: "single-copy/reads-from-a-late-copy", caught: true });
  t.is(bugs.length, 3);
  t.like(bugs[0], { system: "single-copy", where: "single-copy", grounds: { seeds: 1 } });
  const [system, wrong] = await Promise.all([
    type("bugs", "--system", "single-copi"),
    type("bugs", "--system", "single-copy", "--bug", "answer-before-disk"),
  ]);
  t.is(system.err, 'quorate: unknown system "single-copi": did you mean single-copy?\n');
  t.regex(wrong.err, /did you mean answer-before-the-disk\?/);
  const elsewhere = await type("bugs", "--bug", "answer-before-the-disk");
  t.regex(elsewhere.err, /did you mean single-copy\/answer-before-the-disk\?/);
});
