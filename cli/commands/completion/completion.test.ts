import { spawnSync } from "node:child_process";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("bash completes commands, scenarios and the options of a command [needs bash]", async (t) => {
  const { code, out } = await createTestCli(t).type("completion", "bash");
  t.is(code, 0);
  const complete = (...line: readonly string[]): readonly string[] => {
    const words = line.map((word) => `'${word}'`).join(" ");
    const script = `${out}\nCOMP_WORDS=(${words}); COMP_CWORD=${line.length - 1}; _quorate; printf '%s\\n' "\${COMPREPLY[@]}"`;
    const { stdout, stderr } = spawnSync("bash", ["-c", script], { encoding: "utf8" });
    t.is(stderr, "");
    return stdout.trim().split("\n");
  };
  t.deepEqual(complete("quorate", "sw"), ["sweep"]);
  t.deepEqual(complete("quorate", "two-c"), ["two-cases"]);
  t.deepEqual(complete("quorate", "run", "--check"), ["--check", "--check-determinism"]);
  t.deepEqual(complete("quorate", "run", "goes"), ["goes-wrong"]);
  t.deepEqual(complete("quorate", "validate", "--tables", "pbs-"), ["pbs-curves"]);
  t.deepEqual(complete("quorate", "validate", "--tables", "pbs,raf"), ["pbs,raft"]);
  t.deepEqual(complete("quorate", "all-well", "--see"), ["--seed", "--seeds"]);
});

test("zsh and fish complete the same words, and other shells are rejected [slow]", async (t) => {
  const { type } = createTestCli(t);
  t.regex((await type("completion", "zsh")).out, /bashcompinit\n_quorate\(\) \{\n/);
  const fish = (await type("completion", "fish")).out;
  t.regex(fish, /^complete -c quorate -f -n __fish_use_subcommand -a ".* sweep .* two-cases"$/m);
  t.regex(fish, /^complete .*_from run" -l seeds$/m);
  t.regex(fish, /^complete .*_from validate" -l tables -x -a "dynamodb pbs .*ring"$/m);
  const { code, err } = await type("completion", "bsh");
  t.is(code, 254);
  t.is(err, 'quorate: unsupported shell "bsh": did you mean bash?\n');
});
