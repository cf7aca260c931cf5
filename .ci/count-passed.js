/** Prints the failed tests of a Vitest report and the number that passed. Fails below the minimum. */
import { readFileSync } from "node:fs";

const [file, least, name, seconds] = process.argv.slice(2);
const { testResults } = JSON.parse(readFileSync(file, "utf8"));
const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
const others = tests.filter(({ status }) => status !== "passed");
for (const { status, fullName } of others) console.log(`  ${status}: ${fullName}`);
const passed = tests.length - others.length;
console.log(`conformance ${name}: ${passed} of ${tests.length} passed, in ${seconds} s`);
if (passed < Number(least)) {
  console.log(`expected at least ${least}`);
  process.exitCode = 1;
}
