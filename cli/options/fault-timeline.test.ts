import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";
import { readFaultFlags } from "./fault-flags.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);

async function run(t: ExecutionContext, faults: readonly object[]) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  writeFileSync(join(directory, "f.json"), JSON.stringify(faults));
  const flags = ["--faults", "f.json", "--for", "3s", "--rate", "20/s", "--seed", "1"];
  return { type, ...(await type("run", "my-table", ...flags, "--out", "run")) };
}

const start = [
  { at: "1s", pause: ["leader:key-0", "routers"] },
  { at: "1.2s", heal: "all" },
];

test("--faults takes a timeline with roles, groups and heals, and the run replays [slow]", async (t) => {
  const { code, err, type } = await run(t, [...start, { at: "2s", "step-down": "leader" }]);
  t.is(code, 0, err);
  t.like(await type("replay", "run"), { code: 0 });
});

for (const [entry, message] of [
  [{ at: "2s", crash: "index-leader" }, /f\.json: Fault 3 \(crash\) refers to "index-leader"/],
  [{ at: "0s", heal: "all" }, /f\.json: Fault 3 \(heal\) has no effect/],
] as const) {
  test(`--faults rejects ${JSON.stringify(entry)} with its number`, async (t) => {
    const { code, err } = await run(t, [...start, entry]);
    t.is(code, 254);
    t.regex(err.replace(/\s+/g, " "), message);
  });
}

test("--faults reports an entry that had no effect [slow]", async (t) => {
  const idle = [
    { at: "1.5s", heal: "all" },
    { at: "2s", "slow-disk": "router-a" },
  ];
  const { out, type } = await run(t, [...start, ...idle]);
  t.regex(out.replace(/\s+/g, " "), /A heal had no effect, .* heal of all at 1\.5 s/);
  t.like(await type("replay", "run"), { code: 0 });
  t.regex(out.replace(/\s+/g, " "), /had no effect on dynamodb, because the machine did not use a/);
});

test("a schedule in the long form may have faults without effect [slow]", async (t) => {
  const fault = { kind: "torn-write", machine: "storage-a-1", from: "1s", until: "2s" };
  t.like(await run(t, [fault]), { code: 0 });
});

test("--faults reads a YAML file, and rejects a broken one or a scenario file", (t) => {
  const { directory } = createTestCli(t);
  const read = (text: string) => {
    writeFileSync(join(directory, "f.yaml"), text);
    return readFaultFlags({ directory } as never, { faults: "f.yaml" }).schedule!.faults;
  };
  const expected = [{ kind: "kill", machine: "leader", from: 1e6, until: 3e6 }];
  t.deepEqual(read("# A comment.\n- { at: 1s, kill: leader, for: 2s }\n"), expected);
  t.deepEqual(read("faults:\n  - at: 1s\n    kill: leader\n    for: 2s\n"), expected);
  t.throws(() => read("- { at: 1s"), { message: /^f\.yaml is not valid YAML: .*line 1/ });
  t.like(read("- &kill { at: 1s, kill: leader, for: 2s }\n- { <<: *kill, at: 4s }"), [
    ...expected,
    { kind: "kill", from: 4e6, until: 6e6 },
  ]);
  t.throws(() => read("[]\n---\n[]"), { message: /not valid YAML: .*multiple documents/ });
  t.throws(() => read("[".repeat(100_000)), { message: /nested more than 200 levels/ });
  t.throws(() => read("- { at: 1s, kill: leader }\n".repeat(1e6)), {
    message: /^f\.yaml is too large .* limit of 10 million characters/,
  });
  t.throws(() => read("# Faults\n```yaml\n- { at: 1s, kill: leader }\n```\n"), {
    message: "f.yaml is not valid YAML: line 2: this line is a Markdown code fence: remove it",
  });
  t.throws(() => read("# nothing"), { message: "f.yaml is empty" });
  t.throws(() => read("systems: mongodb\nfaults: []"), { message: /has the key "systems"/ });
});

test("--faults rejects a JSON file with a million entries", (t) => {
  const { directory } = createTestCli(t);
  const entry = '{"at":"1s","kill":"a"}';
  writeFileSync(join(directory, "f.json"), `[${`${entry},`.repeat(999_999)}${entry}]`);
  t.throws(() => readFaultFlags({ directory } as never, { faults: "f.json" }), {
    name: "UsageError",
    message:
      "f.json is too large for a fault schedule: it exceeds the limit of 20 million characters",
  });
});
