import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const linesOf = (out: string): readonly string[] => out.trimEnd().split("\n");

test("a trace starts with a header that names its run, followed by the events", async (t) => {
  const { code, out } = await createTestCli(t).type(
    "trace",
    "all-well",
    "--seed",
    "7",
    "--until",
    "10ms",
  );
  t.is(code, 0);
  const [first, ...rest] = linesOf(out);
  t.is(first, "# all-well, seed 7");
  t.true(rest.length > 3);
});

test("a trace can be filtered to one role", async (t) => {
  const words = ["trace", "all-well", "--seed", "7", "--until", "1s"];
  const whole = linesOf((await createTestCli(t).type(...words)).out);
  const narrow = linesOf((await createTestCli(t).type(...words, "--role", "storage-b")).out);
  t.true(narrow.length < whole.length);
  t.true(narrow.slice(1).every((line) => whole.includes(line)));
  t.true(narrow.slice(1).some((line) => line.includes("storage-b")));
});

test("a trace can be filtered to one request", async (t) => {
  const { type } = createTestCli(t);
  const { code, out } = await type("trace", "all-well", "--seed", "7", "--request", "r4");
  t.is(code, 0);
  t.true(linesOf(out).length > 3);
  t.is((await type("trace", "all-well", "--seed", "7", "--request", "4")).out, out);
});

test("an unknown request is a usage error", async (t) => {
  const { code, out, err } = await createTestCli(t).type(
    "trace",
    "all-well",
    "--seed",
    "7",
    "--request",
    "r999999",
  );
  t.is(code, 254);
  t.is(out, "");
  t.regex(err, /^quorate: no event of all-well with seed 7 matches the filters: check .+\n$/);
});

test("another case can be traced [slow]", async (t) => {
  const words = ["trace", "two-cases", "--seed", "7", "--case", "dynamodb, slow heartbeat"];
  const { code, out } = await createTestCli(t).type(...words);
  t.is(code, 0);
  t.is((await createTestCli(t).type(...words.slice(0, 5), "slow heartbeat")).out, out);
  t.not(out, (await createTestCli(t).type(...words.slice(0, 4))).out);
});

test("the run stops without an error when the output pipe is closed", async (t) => {
  const pages: string[] = [];
  const out = {
    write: (text: string) => void pages.push(text),
    // Close the pipe as `head` does after reading enough lines.
    get isClosed() {
      return pages.length > 0;
    },
    isTerminal: false,
    columns: undefined,
  };
  const words = ["trace", "all-well", "--seed", "7"];
  const whole = (await createTestCli(t).type(...words)).out;
  const { code, err } = await createTestCli(t)
    .with({ out })
    .type(...words);
  t.is(code, 0);
  t.is(err, "");
  t.is(pages.length, 1);
  t.true(whole.startsWith(pages[0]!) && whole.length > 2 * pages[0]!.length);
});

test("trace accepts the same workload flags as run [slow]", async (t) => {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type } = createTestCli(t).with({ scenarios });
  const load = ["--rate", "500/s", "--writes", "1", "--batch", "3", "--length", "1s"];
  const { out } = await type("trace", "my-table", "--seed", "1", ...load, "--until", "60ms");
  t.regex(out, /send balancer-\w+: batch-write r\d+ put r\d+ my-table\/key-\d+=\d+, put r\d+ /);
  t.regex(out, /done r\d+ 3 items/);
});

for (const kind of ["crash", "pause", "restart"]) {
  test(`simultaneous faults of the kind ${kind} each name their own machine`, async (t) => {
    const cli = createTestCli(t);
    const faults = ["a", "b"].map((zone) => `{ at: 10ms, ${kind}: storage-${zone}, for: 10ms }`);
    writeFileSync(
      join(cli.directory, "two.yaml"),
      `systems: [dynamodb]\nworkload: { rate: 5/s }\nfaults: [${faults.join(", ")}]\nduration: 3s\n`,
    );
    const { out, err } = await cli.type("trace", "./two.yaml", "--seed", "1", "--until", "30ms");
    const labels = [...out.matchAll(/fault +(\w+): .*?(storage-\w)/g)].map((it) =>
      it.slice(1).join(),
    );
    t.deepEqual(
      labels,
      ["begin,storage-a", "begin,storage-b", "end,storage-a", "end,storage-b"],
      err,
    );
  });
}

test("a trace shows the messages that a fault loses, and none without it", async (t) => {
  const cli = createTestCli(t);
  const file = join(cli.directory, "loss.yaml");
  const crash = "{ at: 500ms, crash: storage-b-1, for: 300ms }";
  writeFileSync(file, `systems: [dynamodb]\nduration: 1s\nfaults: [${crash}]\n`);
  const { out } = await cli.type("trace", file, "--seed", "1", "--until", "1s");
  const lost = linesOf(out).filter((line) => line.includes("lost: "));
  t.true(lost.length > 0);
  for (const line of lost) t.regex(line, /^ +([5-9]\d\d)\.\d+ .*lost: .* from \S+$/);
});
