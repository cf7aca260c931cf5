import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import test from "ava";
import { loadTables } from "../../aws/table-files/table-files.ts";
import { createTestCli } from "../commands.test-helper.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);

const table = `resource "aws_dynamodb_table" "notes" {
  name         = "notes"
  hash_key     = "id"
  billing_mode = "PAY_PER_REQUEST"
  attribute {
    name = "id"
    type = "S"
  }
}`;

const validFiles = {
  "mine.yaml": "systems: [dynamodb]\ntable: other.json\n",
  "sibling/main.tf": table,
  "module/main.tf": 'module "notes" {\n  source = "./notes"\n}',
  "serverless.yml": `service: notes\nprovider: { name: aws }\nresources: \${file(other.yaml)}\n`,
};

const plan = (file: string) => ["plan", "--rate", "1/s", "--table", file];

/** Each file that has the wrong encoding, and a command that reads it. */
const readers: readonly (readonly [file: string, ...words: string[]])[] = [
  ["other.yaml", "run", "other.yaml"],
  ["other.yaml", "advise", "other.yaml"],
  ["other.json", "run", "mine.yaml"],
  ["other.json", "run", "leader-crash", "--faults", "other.json"],
  ["other.json", "run", "my-table", "--prices", "other.json"],
  ["other.json", "replay", "other.json"],
  ["other.json", "validate", "other.json"],
  ["other.csv", "run", "my-table", "--workload", "other.csv"],
  ["other.csv", "plan", "--workload", "other.csv"],
  ["other.edn", "check", "other.edn"],
  ["other.jsonl", "merge", "other.jsonl"],
  ["other.json", ...plan("other.json")],
  ["sibling/other.tf", ...plan("sibling/main.tf")],
  ["module/notes/other.tf", ...plan("module/main.tf")],
  ["other.yaml", ...plan("serverless.yml")],
];

for (const [encoding, content] of [
  ["a code page", Buffer.from("# Müller\n", "latin1")],
  ["UTF-16 without a byte order mark", Buffer.from("# Miller\n", "utf16le")],
] as const) {
  test(`every reader rejects a file in ${encoding}, and writes nothing [slow]`, async (t) => {
    const { type, directory } = createTestCli(t).with({ scenarios });
    const files = [
      ...Object.entries(validFiles),
      ...readers.map(([file]) => [file, content] as const),
    ];
    for (const [file, bytes] of files) {
      mkdirSync(dirname(join(directory, file)), { recursive: true });
      writeFileSync(join(directory, file), bytes);
    }
    const before = readdirSync(directory, { recursive: true });
    const message = /other\.\w+: it is not UTF-8 text, so save it as UTF-8/;
    for (const [, ...words] of readers) {
      const { code, out, err } = await type(...words);
      t.deepEqual([code, out], [254, ""], words.join(" "));
      t.regex(err, message, words.join(" "));
    }
    for (const file of ["other.json", "module/main.tf", "serverless.yml"])
      t.throws(() => loadTables([join(directory, file)]), { name: "RangeError", message });
    t.deepEqual(readdirSync(directory, { recursive: true }), before);
  });
}
