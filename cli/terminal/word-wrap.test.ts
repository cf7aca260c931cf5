import test from "ava";
import { createTestCli } from "../commands.test-helper.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { withWordWrap } from "./word-wrap.ts";

function print(text: string, terminal = true): string {
  const io = memoryIo({ directory: "/", terminal });
  withWordWrap({ ...io.out, columns: 60 }).write(text);
  return io.written.out;
}

const start = `verdict: \u001b[1mholds\u001b[22m${" word".repeat(8)}`;

test("prose wraps between words on a terminal, and not in a pipe", (t) => {
  for (const end of [
    "immediately",
    "3.79 s",
    "`a b c d`",
    "--set a=1",
    '"my a/b.yaml"',
    "npx quorate run",
  ]) {
    t.is(print(`${start} ${end}\n`), `${start}\n  ${end}\n`);
    t.is(print(`${start} ${end}\n`, false), `${start} ${end}\n`);
  }
  t.is(print(`${start} fits.\n`), `${start} fits.\n`);
});

test("commands, paths and table rows stay on one line", (t) => {
  const long = "my folder/".repeat(9);
  for (const line of [
    `replay: npx quorate run '${long}'`,
    `report  ${long}report.html`,
    `a  b  ${long}`,
  ])
    t.is(print(line), line);
});

test("a command's errors are wrapped, and its JSON is not", async (t) => {
  const piped = createTestCli(t);
  const terminal = piped.with({ terminal: true });
  t.regex((await terminal.type("zzz")).err, /^.{60,100}\n {2}.+\n$/);
  const words = ["list", "--claims", "--json"];
  t.is((await terminal.type(...words)).out, (await piped.type(...words)).out);
});
