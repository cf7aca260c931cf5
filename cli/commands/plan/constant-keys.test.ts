import test, { type ExecutionContext } from "ava";
import { createUser } from "../../user.test-helper.ts";

async function type(t: ExecutionContext, command: string, workload: string, indexWcu = 48) {
  const file = `systems: dynamodb:eventual
table: { wcu: 200, start: new, indexes: [{ name: by-status, partitionKey: status, wcu: ${indexWcu} }] }
workload: { rate: 40, writes: 1, itemBytes: 500, ${workload} }
duration: 1s`;
  const { out, err } = await createUser(t, { "s.yaml": file }).type(
    `${command} s.yaml --no-report`,
  );
  return (out + err).replaceAll(/\s+/g, " ");
}

const count = "keys: 10, attributes: { status: 4 }";
const mapping = (constant: boolean) =>
  `keys: 10, attributes: { status: { values: 4, constant: ${constant} } }`;

test("the setup line names an index key that puts are assumed not to change [slow]", async (t) => {
  const assumed = /Assumed[^.]*no put changes the index key "status"\./;
  for (const workload of ["keys: 10", count]) t.regex(await type(t, "run", workload), assumed);
  for (const workload of [
    mapping(true),
    mapping(false),
    `${count}, sets: status`,
    "keys: latest",
  ]) {
    const out = await type(t, "run", workload);
    t.regex(out, /verdict/);
    t.notRegex(out, assumed);
  }
});

test("plan names a changing index key only if it decides the answer [slow]", async (t) => {
  const opposite =
    /^answer: Yes.* If puts change the index key "status" \(--sets status\), the answer is no/;
  for (const workload of ["keys: 10", count]) t.regex(await type(t, "plan", workload), opposite);
  const throttled = /^answer: No\. 31\.\d\s?%/;
  t.regex(await type(t, "plan --sets status", count), throttled);
  t.regex(await type(t, "plan", mapping(false)), throttled);
  t.notRegex(await type(t, "plan", mapping(true)), /--sets/);
  t.regex(
    await type(t, "plan", count, 100),
    /^answer: Yes(?!.*If puts).*no change of the index key/,
  );
});
