import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const text = "{ systems: [dynamodb], workload: { rate: 5/s }, duration: 2s, seed: 4711 }";

for (const words of [
  "run --no-report",
  "compare --systems dynamodb,dynamo",
  "shrink --bug ack-before-quorum",
  "plan",
]) {
  test(`${words} uses a scenario file's seed [check]`, async (t) => {
    const { directory } = consumer(t);
    writeFileSync(join(directory, "mine.yaml"), text);
    const [command, ...flags] = words.split(" ");
    const cli = createTestCli(t).with({ directory });
    const { out, err } = await cli.type(command!, "mine.yaml", ...flags, "--json");
    t.regex(out, /"seed": ?4711/, err);
  });
}
