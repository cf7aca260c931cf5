import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { protocolTemplate } from "../new/protocol-template.ts";

test("a protocol is compared with the clients that each seed draws [slow]", async (t) => {
  const { directory } = consumer(t);
  writeFileSync(join(directory, "store.mjs"), protocolTemplate("store"));
  const { type } = createTestCli(t).with({ directory });
  for (const seed of [1, 2, 3, 4]) {
    const command = `compare ./store.mjs --systems store,dynamo --seed ${seed} --jobs 1 --no-report --json`;
    const { code, out, err } = await type(...command.split(" "));
    t.true(code <= 2, err);
    const { requests, systems } = JSON.parse(out);
    t.is(systems.dynamo.facts.requests.total, requests.count, `seed ${seed}`);
  }
});
