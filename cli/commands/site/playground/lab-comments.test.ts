import test from "ava";
import type { LabEdit } from "../../../../reports/browser/lab-protocol.ts";
import { restoreComments } from "./lab-comments.ts";
import { loadState } from "./lab-state.ts";

const file = `# 1
systems: # 2
  # 3
  - system: cassandra # 4
    # 5
    consistency: ONE # 6
# 7
faults: # 8
  # 9
  - {at: 1s, isolate: a, for: 1s} # 10
# 11
workload:
  rate: 2/s # 12
  keys: 5 # 13
duration: 3s # 14
# 15
`;
const entry = '{"at":"1s","isolate":"a","for":"1s"}';

for (const edit of [
  { kind: "remove", entry },
  { kind: "heal", entry, at: 1_500_000 },
  { kind: "set", control: "database", value: "dynamo" },
  { kind: "levels", reads: "ALL", writes: "ONE" },
  { kind: "set", control: "keys", value: "" },
  { kind: "value", name: "workload.rate", value: "3/s" },
  { kind: "seed", value: "2" },
] satisfies LabEdit[])
  test(`an edit keeps each comment once: ${JSON.stringify(edit)}`, async (t) => {
    const { state } = await loadState({ state: { file }, edits: [edit] }, {});
    t.not(state.file, file);
    t.deepEqual(state.file!.match(/# \d+/g)!.toSorted(), file.match(/# \d+/g)!.toSorted());
  });

test("a comment stays at the key of its deleted value, or takes that key's place", (t) => {
  const before = 'a:\n  x: "# text" # x\n  y: 1\n# b\nb: 1 # c\n# c\nc: |\n  # text\nd: 1 # d';
  t.is(
    restoreComments(before, "a:\n  y: 1\n# c\nc: |\n  # text\n"),
    "# x\na:\n  y: 1\n# b\n# c\n# c\nc: |\n  # text\n# d\n",
  );
});
