import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { readDoc } from "../../../scenarios/engine/testing/protocol-guide.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { runExamples } from "../../examples.test-helper.ts";

const page = readDoc("model-checking.md");

/** A project with the manual's protocol, in which `before` is replaced by `after`. */
function createProject(t: ExecutionContext, before = "", after = "") {
  const { directory } = consumer(t);
  const source = readDoc("example/quorum-register.mjs");
  t.true(source.includes(before));
  writeFileSync(join(directory, "quorum-register.mjs"), source.replace(before, after));
  const place = createTestCli(t).with({
    directory,
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  const explore = (flags: string) =>
    place.type("explore", "./quorum-register.mjs", ...flags.split(" "));
  return { place, explore };
}

test("the manual's examples of model checking print what the page shows [slow]", async (t) => {
  t.is(await runExamples(t, createProject(t).place, page, 0), 4);
});

test("the default bounds find a missing write-back, and one delay does not [slow]", async (t) => {
  const { explore } = createProject(t);
  const { code, out } = await explore("--no-color");
  t.is(code, 1);
  t.regex(out, /get r1 returned 0, and then get r3 returned nothing/);
  t.regex(out, /replay: .* --operations 3 --writes 1 --delays 2 --firings 1\n/);
  t.is((await explore("--delays 1")).code, 0);
});

test("a large delay bound reaches the same replica states as no bound [slow]", async (t) => {
  const { explore } = createProject(t);
  const countStates = async (delays: string): Promise<number> =>
    JSON.parse((await explore(`--machines 2 --operations 2 --json --delays ${delays}`)).out)
      .localStates;
  const all = await countStates("any");
  t.is(await countStates("12"), all);
  t.true((await countStates("0")) < all);
});

const response = '{ kind: "done", request: id,';
const declaration = "const system = protocol({";
const [, customChecks = ""] = /```js\n(.*?)```/s.exec(page) ?? [];

for (const [title, before, after, flags, code, message] of [
  [
    "a protocol that never responds is unknown",
    "request in state.calls",
    "true",
    "",
    2,
    /no read followed/,
  ],
  ["a search without writes is unknown", "", "", " --writes 0", 2, /no read followed/],
  ["a search without steps is unknown", "", "", " --operations 0", 2, /no step is possible/],
  [
    "a rejected write that takes effect is found",
    response,
    '{ kind: call.kind === "put" ? "rejected" : "done", request: id,',
    "",
    1,
    /linearizable is violated/,
  ],
  [
    "a write lost in a crash is found",
    "of disk.records",
    "of []",
    " --operations 2 --crashes 2",
    1,
    /returned nothing/,
  ],
  [
    "an assertion that fails at startup is reported",
    declaration,
    `import { assert } from "${new URL("../../../sim/kernel/assert.ts", import.meta.url)}"; replica.start = () => assert(false, "bad setup"); ${declaration}`,
    "",
    1,
    /after 0 steps: .*bad setup/,
  ],
  [
    "invariants that were not run are named",
    declaration,
    `${declaration} checks: { invariants: [{ kind: "invariant", name: "mine", watch: () => ({ checked: 0, after() {} }) }] },`,
    "",
    0,
    /Only linearizability was checked, not mine/,
  ],
  [
    "the manual's custom check passes",
    declaration,
    `${customChecks}${declaration} checks,`,
    "",
    0,
    /within the bound\. The expectations? "linearizable".* not checked/,
  ],
  [
    "a custom check can fail",
    declaration,
    `${customChecks.replace("> 1", "> 0")}${declaration} checks,`,
    "",
    1,
    /one-version-per-write is violated/,
  ],
  [
    "crashes of roles that share a machine are rejected",
    "machine: name",
    "machine: peers[0]",
    " --crashes 1",
    254,
    /one role per machine/,
  ],
] as const) {
  test(title, async (t) => {
    const result = await createProject(t, before, after).explore(`--delays 0${flags}`);
    t.regex(result.out + result.err, message);
    t.is(result.code, code);
  });
}

test("the error for an unsupported system names the supported ones", async (t) => {
  const { code, err } = await createProject(t).place.type("explore", "cassandra-network-partition");
  t.is(code, 254);
  t.regex(err, /does not support cassandra\. It supports .*DynamoDB.*protocol\(\)/);
});
