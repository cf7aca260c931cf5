import test from "ava";
import { checkText } from "./check-text.ts";

const staleRead = [
  "0 :invoke :write 1",
  "0 :ok :write 1",
  ":nemesis :info :start nil",
  "1 :invoke :cas [1 2]",
  "1 :ok :cas [1 2]",
  "3 :invoke :write 4",
  "3 :info :write 4 indeterminate: timeout",
  "2 :invoke :read nil",
  "2 :ok :read 1",
];

const check = (lines: readonly string[], prefix = "") =>
  checkText(lines.map((line) => prefix + line.replaceAll(" ", "\t")).join("\n"), {})[0]!.outcome
    .verdict;

for (const [layout, prefix] of Object.entries({
  "a newer log file": "2025-01-01 08:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
  "console output": "INFO [2025-01-01 08:00:00,000] jepsen worker 0 - jepsen.util ",
  "newer console output": "INFO [2025-01-01 08:00:00,000] jepsen worker 0 - jepsen.print ",
  "colored output": "INFO \u001b[36mjepsen.util\u001b[0m ",
  "a log with relative times": "INFO\t[jepsen worker 0] jepsen.util: [ 1200 ] ",
  "an indented history": "  ",
})) {
  test(`a stale read is found in ${layout}`, (t) => {
    t.is(check(staleRead, prefix), "broken");
    t.is(check(staleRead.with(-1, "2 :ok :read 2"), prefix), "holds");
  });
}

test("an operation that cannot be parsed is an error, not a skipped line", (t) => {
  for (const line of ["other.logger 2 :ok :read 1", "2 :ok :read", "2 :ok"]) {
    t.throws(() => check(staleRead.with(-1, line)), { name: "FormatError" });
  }
});

test("keywords are parsed as values", (t) => {
  t.is(
    check(["0 :invoke :write :a", "0 :ok :write :a", "0 :invoke :read nil", "0 :ok :read :b"]),
    "broken",
  );
});

for (const [f, workload] of [
  ["broadcast", "broadcast"],
  ["send", "kafka"],
  ["echo", "echo"],
  ["generate", "unique-ids"],
]) {
  test(`the ${workload} workload is reported as not supported`, (t) => {
    t.throws(() => checkText(`{:process 0 :type :invoke :f :${f} :value 1}`, {}), {
      message: new RegExp(`the ${workload} workload .* is not supported`),
    });
  });
}
