/** Prints the failed tests of Vitest reports and the number that passed. Fails below the minimum. */
import { readFileSync } from "node:fs";

const [least, name, seconds, ...files] = process.argv.slice(2);
const testResults = files.flatMap((file) => JSON.parse(readFileSync(file, "utf8")).testResults);
const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
const others = tests.filter(({ status }) => status !== "passed");
for (const { status, fullName } of others) console.log(`  ${status}: ${fullName}`);
const passed = tests.length - others.length;
console.log(`conformance ${name}: ${passed} of ${tests.length} passed, in ${seconds} s`);
if (passed < Number(least)) {
  console.log(`expected at least ${least}`);
  process.exitCode = 1;
}
