import test from "ava";
import { checkBurst } from "./burst-oracle.test-helper.ts";

async function listKinds(code: number, throttling: readonly object[]) {
  const out = JSON.stringify({ cases: [{ facts: { throttling } }] });
  const rerun = async () => ({ code, out, err: "" });
  const kinds = new Set<string>();
  for (let seed = 1; seed <= 20; seed += 1)
    for await (const each of checkBurst({ file: { workload: {} }, seed, rerun }))
      kinds.add(each.split(":")[0]!);
  return [...kinds].sort();
}

test("the burst oracle notices a table that saves too much or too little", async (t) => {
  t.deepEqual(await listKinds(0, []), [
    "a lasting overload passed",
    "a new table absorbed a spike",
  ]);
  t.deepEqual(await listKinds(1, [{ limit: "provisioned" }]), ["a spike was throttled"]);
  t.true((await listKinds(2, [])).includes("a served spike did not pass"));
});
