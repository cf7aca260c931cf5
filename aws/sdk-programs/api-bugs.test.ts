import { isDeepStrictEqual } from "node:util";
import test from "ava";
import { describeCallFault } from "../calls/call-fault.ts";
import { apiBugs, books } from "./api-bugs.test-helper.ts";
import { everySeedPasses, FailedSeed } from "./every-seed-passes.ts";
import { connect } from "./known-bugs.test-helper.ts";
import type { Program } from "./run-program.ts";

const options = { tables: [books], page: false, quiet: true } as const;

/** Returns the first of 100 seeds whose failure shrinks to this fault. Others can expose the bug too. */
async function findFailure(program: Program, faults: "random" | "strict", expected: object) {
  for (let seed = 1; seed <= 100; seed += 1) {
    const error = await everySeedPasses(program, { ...options, faults, seeds: [seed] }).catch(
      (error: unknown) => error,
    );
    if (!(error instanceof FailedSeed) || error.faults.length !== 1) continue;
    if (isDeepStrictEqual(error.faults[0], { ...error.faults[0], ...expected })) return error;
  }
  throw new Error(`no ${faults} seed failed because of ${JSON.stringify(expected)}`);
}

for (const [name, { mode, fault, create }] of Object.entries(apiBugs)) {
  test.serial(`${mode} faults find ${name}, and the fix passes in both modes [slow]`, async (t) => {
    for (const faults of new Set([mode, "strict"] as const)) {
      const failure = await findFailure(create(false), faults, fault);
      t.regex(failure.message, /^the bug/);
      t.true(failure.repeats);
      const explanation = describeCallFault(failure.faults[0]!).replaceAll(
        /^call.*?: | \(.*\)$/g,
        "",
      );
      t.true(failure.message.includes(`!! ${explanation}`), failure.message);
      const listed = { ...options, seeds: 1, faults: JSON.parse(JSON.stringify(failure.faults)) };
      await t.throwsAsync(everySeedPasses(create(false), listed), { message: /^the bug/ });
    }
    for (const faults of ["random", "strict"] as const)
      t.is((await everySeedPasses(create(true), { ...options, faults })).seeds, 100);
  });
}

test.serial("a passing test names the scan that mishandles a short page", async (t) => {
  const { write } = process.stderr;
  let output = "";
  process.stderr.write = (text) => {
    output += text;
    return true;
  };
  t.teardown(() => {
    process.stderr.write = write;
  });
  await everySeedPasses(apiBugs["an unread second page"]!.create(false), {
    ...options,
    seeds: 2,
    quiet: false,
    probes: true,
  });
  t.regex(output, /\nquorate: notice: Scan books at .* mishandles a short page\n/);
});

const TableName = "books";
const Key = { shelf: "a", slot: 1 };

test.serial("seeds reorder the keys and sets of a Lambda event [slow]", async (t) => {
  const seen = new Set<string>();
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_IMAGE" };
  const program: Program = async (world) => {
    const stream = world.streamHandler(TableName, async ({ Records }) => {
      const { Keys, NewImage } = Records[0]!.dynamodb;
      seen.add(Object.keys(Keys).join()).add(JSON.stringify(NewImage!.tags));
    });
    await connect(world).put({ TableName, Item: { ...Key, tags: new Set("xy") } });
    await stream.drained();
  };
  await everySeedPasses(program, {
    ...options,
    tables: [{ ...books, StreamSpecification }],
    seeds: 30,
  });
  t.deepEqual([...seen].sort(), [
    "shelf,slot",
    "slot,shelf",
    '{"SS":["x","y"]}',
    '{"SS":["y","x"]}',
  ]);
});

test.serial(
  "strict seeds inject conflicts into later writes, but not into fixtures [slow]",
  async (t) => {
    const conflicts = new Set<string>();
    const note = (name: string) => (error: Error) =>
      error.name === "TransactionConflictException" && conflicts.add(name);
    const program: Program = async (world) => {
      const db = connect(world);
      const Put = { TableName, Item: Key };
      await db.put(Put).catch(note("fixture"));
      await db.transactWrite({ TransactItems: [{ Put }] }).catch(note("transaction"));
      await db.put(Put).catch(note("later"));
    };
    await everySeedPasses(program, { ...options, faults: "strict" });
    t.deepEqual([...conflicts], ["later"]);
  },
);

test.serial("a fault that shrinking leaves without effect is not blamed", async (t) => {
  const program: Program = async (world) => {
    const db = connect(world);
    const Keys = [1, 2, 3].map((slot) => ({ ...Key, slot }));
    const first = await db.batchGet({ RequestItems: { books: { Keys } } });
    if (first.UnprocessedKeys?.books === undefined) return;
    const second = await db.batchGet({ RequestItems: first.UnprocessedKeys });
    const { UnprocessedKeys } = second.UnprocessedKeys?.books ? second : first;
    if (UnprocessedKeys!.books!.Keys!.length === 1) throw new Error("one key was last");
  };
  const fault = { kind: "unprocessed", process: "program", call: 1, items: [0] } as const;
  const faults = [
    { ...fault, items: [0, 1] },
    { ...fault, call: 2 },
  ];
  const failure = await t.throwsAsync(everySeedPasses(program, { ...options, seeds: 1, faults }), {
    instanceOf: FailedSeed,
  });
  t.deepEqual(failure.faults, [fault]);
});
