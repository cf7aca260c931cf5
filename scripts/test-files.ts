/**
 * Applies the oracles to generated scenario files:
 * `npm run test:files -- [FIRST_SEED] [COUNT] [--seeds A,B] [--oracles A,B] [--no-shrink]`.
 * It writes each failing file to quorate-failures/, and shrinks the first of each kind.
 */

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { createPersistentTestCli } from "../cli/commands.test-helper.ts";
import { tuneV8 } from "../cli/process/v8-flags.ts";
import {
  checkFile,
  classifyFailure,
  oracleNames,
  shrinkFile,
} from "../cli/test/file-fuzzer/check-file.test-helper.ts";
import { formatFile } from "../cli/test/file-fuzzer/file-data.test-helper.ts";
import { generateFile } from "../cli/test/file-fuzzer/generator.test-helper.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: "string" },
    oracles: { type: "string" },
    "no-shrink": { type: "boolean" },
  },
});
const [first = 1, length = 2_000] = positionals.map(Number);
const seeds =
  values.seeds?.split(",").map(Number) ?? Array.from({ length }, (_, index) => first + index);
const oracles = values.oracles?.split(",");
const areSeedsValid = seeds.length > 0 && seeds.every(Number.isSafeInteger);
if (!areSeedsValid || oracles?.some((name) => !oracleNames.includes(name))) {
  console.error(`expected whole numbers as seeds, and oracles among ${oracleNames.join(",")}`);
  process.exit(254);
}

tuneV8("run");
const cli = createPersistentTestCli();
const counts = { files: 0, rejected: 0, failed: 0 };
const kinds = new Set<string>();

for (const seed of seeds) {
  let file = await generateFile(seed);
  const { rejection, failures } = await checkFile(cli, file, seed, oracles);
  counts.files += 1;
  if (rejection !== undefined) {
    counts.rejected += 1;
    console.log(`seed ${seed}: rejected: ${rejection}`);
  }
  for (const { oracle, message } of failures)
    console.log(`seed ${seed}: ${oracle}: ${message.trim()}`);
  const [failure] = failures;
  if (failure !== undefined) {
    counts.failed += 1;
    const kind = classifyFailure(failure);
    if (!values["no-shrink"] && !kinds.has(kind)) {
      file = await shrinkFile(file, async (candidate) => {
        const check = await checkFile(cli, candidate, seed, [failure.oracle]);
        return check.failures.map(classifyFailure).includes(kind);
      });
    }
    kinds.add(kind);
    const path = `quorate-failures/file-${seed}.yaml`;
    mkdirSync("quorate-failures", { recursive: true });
    writeFileSync(path, `# ${kind}\n# npx quorate run ${path} --seed ${seed}\n${formatFile(file)}`);
  }
  if (counts.files % 100 === 0 || counts.files === seeds.length) console.log(counts);
}

rmSync(cli.directory, { recursive: true });
if (counts.failed > 0 || counts.rejected === counts.files) process.exitCode = 1;
