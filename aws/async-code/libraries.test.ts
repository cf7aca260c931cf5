import test from "ava";
import { simulate } from "../../api/index.ts";
import { largeLibraries, libraries } from "./libraries.test-helper.ts";

const fingerprints = {
  yjs: "c68fe973b031b603",
  scuttlebutt: "ef7bf256171e497d",
  tinyraft: "542c7a713de05479",
  automerge: "bf23dcf4484af529",
  pouchdb: "53e8e4d4097ee00d",
  skiff: "a4328e6d851e4aca",
  "broadcast-channel": "ae80f292941b7201",
};

for (const [name, create] of Object.entries({ ...libraries, ...largeLibraries })) {
  const tag = name in largeLibraries ? " [needs libraries]" : " [slow]";
  test(`${name} runs unmodified, holds and is deterministic${tag}`, (t) => {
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
