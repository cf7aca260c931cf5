import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createCrashLine } from "../../formats/seed-line.ts";
import { openJournal } from "./journal.ts";

function place(t: ExecutionContext): string {
  const directory = mkdtempSync(join(tmpdir(), "quorate-journal-"));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  return join(directory, "journal.jsonl");
}

const line = (seed: number) => createCrashLine({ scenario: "s", seed }, new Error("näh"));

test("appended lines are present when the journal is reopened", (t) => {
  const path = place(t);
  const first = openJournal(path, "head");
  t.deepEqual(first.earlierRuns, []);
  first.append(line(1));
  first.append(line(2));
  // The first journal is not closed, as if its process had been killed.
  const second = openJournal(path, "head");
  t.deepEqual(second.earlierRuns, [line(1), line(2)]);
  second.append(line(3));
  second.close();
  t.deepEqual(openJournal(path, "head").earlierRuns, [line(1), line(2), line(3)]);
});

test("a partial last line is dropped, and the next line is intact", (t) => {
  const path = place(t);
  openJournal(path, "head").append(line(1));
  appendFileSync(path, JSON.stringify(line(2)).slice(0, -5));
  const journal = openJournal(path, "head");
  t.deepEqual(journal.earlierRuns, [line(1)]);
  journal.append(line(3));
  journal.close();
  t.is(
    readFileSync(path, "utf8"),
    `head\n${JSON.stringify(line(1))}\n${JSON.stringify(line(3))}\n`,
  );
});

test("a journal of another plan or program is replaced", (t) => {
  const path = place(t);
  openJournal(path, "head").append(line(1));
  t.deepEqual(openJournal(path, "another").earlierRuns, []);
  t.is(readFileSync(path, "utf8"), "another\n");
});

test("a discarded journal leaves no file", (t) => {
  const path = place(t);
  openJournal(path, "head").discard();
  t.false(existsSync(path));
});
