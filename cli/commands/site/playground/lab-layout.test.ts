import test from "ava";
import type { LabEdit } from "../../../../reports/browser/lab-protocol.ts";
import { keepLayout } from "./lab-layout.ts";
import { loadState } from "./lab-state.ts";

const file = `question: >
    Does it
    keep my layout?
systems:
    - system:   'dynamodb-partition'     # mine

      settings: {leaderLease: 2s}    # short
workload: { rate: 2/s,      # slow
            keys: 5 }
topology: {placement: fixed,   timerPhases: fixed}
faults:
- { at: 1s,  pause: follower, for: 1s }   # first
  # between
- at: 2s    # second
  isolate: c
  for: 1s
# last
duration:    3s
`;
const first = '{"at":"1s","pause":"follower","for":"1s"}';
const second = '{"at":"2s","isolate":"c","for":"1s"}';

for (const [edit, from, to] of [
  [
    { kind: "add", action: "isolate", target: "b", at: 0 },
    "# last",
    "- { at: 0s, isolate: b }\n$&",
  ],
  [{ kind: "heal", entry: second, at: 2_500_000 }, "  for: 1s\n", "  until: 2.5s\n"],
  [{ kind: "remove", entry: first }, /(faults:\n).*# first\n/, "# first\n$1"],
  [{ kind: "value", name: "workload.rate", value: "3/s" }, "2/s", "3/s"],
  [{ kind: "set", control: "keys", value: "1" }, "keys: 5", "keys: 1"],
  [{ kind: "set", control: "writes", value: "10%" }, "keys: 5", "$&, writes: 10%"],
  [
    { kind: "levels", reads: "strong", writes: "" },
    "# short",
    "$&\n      consistency: { reads: strong }",
  ],
  [{ kind: "seed", value: "2" }, /$/, "seed: 2\n"],
] satisfies [LabEdit, string | RegExp, string][])
  test(`an edit changes only its own lines: ${JSON.stringify(edit)}`, async (t) => {
    const { state } = await loadState({ state: { file }, edits: [edit] }, {});
    t.is(state.file, file.replace(from, to));
  });

for (const [title, before, edited, expected] of [
  ["a list becomes a block", "a: [x]   # c", "a:\n  - x\n  - y\n", "a:   # c\n  - x\n  - y\n"],
  ["the first key is removed", "a: 1\nb:   2\n", "b: 2\n", "b:   2\n"],
  ["one of two equal items is removed", "a:\n-  x\n-  x\n", "a:\n  - x\n", "a:\n-  x\n"],
  ["the key after a dash is removed", "a:\n- x: 1\n  y: 2\n", "a:\n  - y: 2\n", "a:\n- y: 2\n"],
  [
    "an anchor's value changes",
    "a: &x 1\nb: *x\nc:  3\n",
    "a: 2\nb: 1\nc: 3\n",
    "a: 2\nb: 1\nc:  3\n",
  ],
  ["JSON becomes YAML", '{\n  "a": 1\n}', "a: 1\nb: 2\n", "a: 1\nb: 2\n"],
  ["an item is inserted before others", "a:\n- y\n", "a:\n  - x\n  - y\n", "a:\n  - x\n  - y\n"],
] as const)
  test(`the layout stays valid if ${title}`, (t) => {
    t.is(keepLayout(before, edited), expected);
  });
