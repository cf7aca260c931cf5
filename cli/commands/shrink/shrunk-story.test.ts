import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import test from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { protocolTemplate } from "../new/protocol-template.ts";

test("the terminal, the file, its replay and the page show the same timeline [slow]", async (t) => {
  const { directory } = consumer(t);
  const forgetful = protocolTemplate("store").replace("of disk.records", "of []");
  writeFileSync(join(directory, "store.mjs"), forgetful);
  const { type } = createTestCli(t).with({ directory });
  const flags = ["--seeds", "1..20", "--jobs", "1", "--out", "out"];
  const { code, out, err } = await type("fuzz", "./store.mjs", ...flags);
  t.is(code, 1, err);
  const [, path = ""] = /replay: npx quorate replay (\S+)/.exec(out)!;
  const read = (file: string): string => readFileSync(resolve(directory, file), "utf8");
  const timeline: string[] = JSON.parse(read(path)).timeline;
  t.regex(timeline.join("\n"), / put .*\n.*fault \(necessary\).*\n.* get .*\n.*the check fails$/);
  const printed = timeline.map((line) => `  ${line}\n`).join("");
  t.true(out.includes(printed), out);
  t.true((await type("replay", path, "--scenario", "./store.mjs")).out.includes(printed));
  const items = [...read("out/sweep.html").matchAll(/<li>(.*?)<\/li>/g)];
  const listed = items.map(([, item]) => item!.replaceAll("&quot;", '"')).join("\n");
  t.true(listed.includes(timeline.join("\n")), listed);
});
