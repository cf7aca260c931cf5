import test from "ava";
import { createTestCli } from "./commands.test-helper.ts";
import { commands } from "./commands.ts";
import { hasFlag } from "./help.ts";
import { isHelpRequest } from "./program-loader.ts";

const listFlags = (help: string): readonly string[] => help.match(/(?<=^ {2}--)[\w-]+/gm) ?? [];

test("each command's help fits one screen, and --help-all has every option [slow]", async (t) => {
  const { type } = createTestCli(t);
  for (const { name, mainOptions, load } of commands) {
    const { out } = await type(name, "--help");
    t.true(listFlags(out).length <= 13 && out.split("\n").length <= 50, out);
    t.regex(out, /\nExamples:\n.*\nExit codes: .*254/s);
    if (mainOptions) t.deepEqual(listFlags(out), [...mainOptions.split(" "), "help-all"]);
    const all = listFlags((await type(name, "--help-all")).out);
    for (const option of (await load())(undefined as never, () => {}).options)
      t.is(all.includes(option.name()), !option.hidden, option.flags);
  }
});

test("the flags of the user's own command are not ours", (t) => {
  t.true(hasFlag(["test", "--help-all", "--", "x"], "--help-all"));
  t.false(hasFlag(["test", "--", "x", "--help-all"], "--help-all"));
});

test("help writes no code cache", (t) => {
  for (const args of [
    [],
    ["help", "run"],
    ["run", "-h"],
    ["plan", "--help"],
    ["--help-all"],
    ["-V"],
  ])
    t.true(isHelpRequest(args));
  t.false(isHelpRequest(["run", "leader-crash"]));
});
