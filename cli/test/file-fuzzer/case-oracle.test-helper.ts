/** Oracles that run a file as one of several cases. */

import { listCaseAnswers } from "../../../properties/outcome/case-answers.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { FileData } from "./file-data.test-helper.ts";
import type { Complaints, FileRun } from "./file-run.test-helper.ts";

/** A later case that restores the rate and the faults is the file's own run. */
export async function* checkCases({ file, cases, rerun }: FileRun): Complaints {
  const { systems, faults = [], ...shared } = file;
  if (systems.length > 1) return;
  const [system] = systems;
  const own = { name: "own", system, faults, workload: { rate: file.workload.rate } };
  const withCases = {
    ...shared,
    workload: { ...file.workload, rate: "7/s" },
    cases: [
      { name: "first", system },
      { ...own, note: "It sent {requests} requests." },
    ],
    metrics: ["requests"],
    headline: "own",
    labels: { requests: "sent" },
    answer: "It sent {requests of own} requests.",
  };
  const { code, out, err } = await rerun("run", withCases, "--json");
  // A setting or a query may need the timeline, which the first case lacks.
  if (code === 254 && faults.some((each: FileData) => each["add-index"] ?? each["update-table"]))
    return;
  if (code > 2) return yield `exit code ${code}: ${err}`;
  const { verdict, sentence, cases: results }: RunResult = JSON.parse(out);
  const { fingerprint, measures } = cases[0]!;
  if (results[1]!.fingerprint !== fingerprint) yield "another fingerprint: as a case";
  const answer = `It sent ${measures.requests?.value.toLocaleString("en-US")} requests.`;
  if (verdict === "holds" && sentence !== answer) yield `wrong answer: ${sentence}`;
  const notes = results.map(({ note }) => note);
  if (notes[0] || (verdict === "holds" && notes[1] !== answer)) yield `wrong notes: ${notes}`;
}

/** Each case has the answer of a file without the other, in a run and in a plan. */
export async function* checkCaseAnswers(run: FileRun): Complaints {
  const { file, rerun } = run;
  const { systems, ...shared } = file;
  if (file.answer !== undefined) return;
  // With the same kind of rate, the lighter case is planned for the same periods.
  const lighten = (rate: string) => rate.replace(/^\d+/, "3");
  const { rate } = file.workload;
  const changes = rate && { rate: Array.isArray(rate) ? rate.map(lighten) : lighten(`${rate}`) };
  const cases = [
    { name: "light", system: systems[0], ...(changes && { workload: changes }) },
    { name: "own", system: systems.at(-1) },
  ];
  const together = { ...shared, cases };
  const alone = cases.map(({ system, workload }) => ({
    ...shared,
    systems: [system],
    workload: { ...file.workload, ...workload },
  }));
  const read = async (command: string, data: FileData) => {
    const { code, out } = await rerun(command, data, "--json");
    return code > 2 ? undefined : JSON.parse(out);
  };
  const printed = await rerun("run", together);
  if (printed.code > 2) {
    const results = [await read("run", alone[0]!), await read("run", alone[1]!)];
    if (results.every(Boolean)) yield `exit code ${printed.code}: ${printed.err}`;
    return;
  }
  const text = printed.out.replaceAll(/\s+/g, " ");
  const plan = await read("plan", together);
  for (const [at, { name }] of cases.entries()) {
    const { code, out, err } = await rerun("run", alone[at]!, "--json");
    // A key needs an effect on only one case, so a file with the other case alone can be invalid.
    if (code === 254 && / has no effect on /.test(err)) continue;
    const result: RunResult = JSON.parse(out);
    // A figure in which the two cases differ can follow.
    const answer = listCaseAnswers(result)[0]!.text.replaceAll(/\s+/g, " ").slice(0, -1);
    if (![name, "every case"].some((row) => text.includes(` ${row} ${answer}`)))
      yield `another answer: alone, ${name} has "${answer}" ${printed.out}`;
    const planned = plan?.cases?.find((each: FileData) => each.name === name)?.answer;
    if (planned === undefined) continue;
    const own = (await read("plan", alone[at]!))?.answer;
    if (own && own.sentence !== planned.sentence)
      yield `another plan: ${name} has "${planned.sentence}", and alone "${own.sentence}"`;
  }
}
