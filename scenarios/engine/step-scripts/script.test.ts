import test from "ava";
import { formatScript, listCommands, parseScript } from "./script.test-helper.ts";

const text = `# A claim (a paper, §1)

group a b c
tick 1s
----
now 1000 ms

# A remark.

state a
----
a  down
`;

test("parsing and formatting a script gives the same text", (t) => {
  t.is(formatScript(parseScript(text)), text);
});

test("a block has its commands, its transcript and its first line number", (t) => {
  const blocks = parseScript(text).filter(({ kind }) => kind === "block");
  t.deepEqual(blocks, [
    { kind: "block", from: 3, commands: ["group a b c", "tick 1s"], transcript: ["now 1000 ms"] },
    { kind: "block", from: 10, commands: ["state a"], transcript: ["a  down"] },
  ]);
});

test("commands without a transcript form a block with an empty transcript", (t) => {
  t.is(
    formatScript(parseScript("disk a\ndisk b\n\nstate a")),
    "disk a\ndisk b\n----\n\nstate a\n----\n",
  );
});

test("a script's commands are those of all its blocks, in order", (t) => {
  t.deepEqual(listCommands(parseScript(text)), ["group a b c", "tick 1s", "state a"]);
});

test("a transcript without a command is rejected with its line number", (t) => {
  t.throws(() => parseScript("# x\n\n----\nok"), { message: /^line 3: expected a command/ });
});
