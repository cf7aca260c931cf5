import test from "ava";
import { simulate } from "../../api/index.ts";
import { libraries } from "./libraries.test-helper.ts";

/** Recorded on Node 20. CI runs long tests on Node 24. */
const fingerprints = {
  yjs: "eff6c3a6d1ad3171",
  scuttlebutt: "b4ffdd93befd6d9a",
  tinyraft: "96dd42556bb65a8f",
};

for (const [name, create] of Object.entries(libraries)) {
  test(`${name} runs unmodified, holds under faults and is deterministic [long]`, (t) => {
    const scenario = create();
    const results = [1, 2, 3].map((seed) => simulate(scenario, { seed }));
    t.deepEqual(
      results.map(({ verdict }) => verdict),
      ["holds", "holds", "holds"],
    );
    t.is(simulate(scenario, { seed: 1, check: true }).fingerprint, results[0]!.fingerprint);
    t.is(results[0]!.fingerprint, fingerprints[name as keyof typeof libraries]);
  });
}
