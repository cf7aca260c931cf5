import { writeFileSync } from "node:fs";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("compare gives --sdk to DynamoDB's clients, and names its versions [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = "systems: [dynamodb, dynamo]\nworkload: { rate: 10/s }\nduration: 1s";
  writeFileSync(`${directory}/f.yaml`, file);
  const { code, out, err } = await type("compare", "f.yaml", "--sdk", "java", "--seed", "1");
  t.is(code, 0, err);
  const text = out.replaceAll(/\s+/g, " ");
  t.regex(text, / dynamodb: its clients use the AWS SDK for Java 2\.58\.0 and later/);
  t.regex(text, /replay: .* --set client\.sdk=java/);
});
