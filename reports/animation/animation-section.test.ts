import test from "ava";
import type { Animation } from "../../properties/results/animation.ts";
import indexLag from "../../scenarios/catalog/generated/index-lag.generated.ts";
import leaderCrash from "../../scenarios/catalog/generated/leader-crash.generated.ts";
import leaderZoneOutage from "../../scenarios/catalog/generated/leader-zone-outage.generated.ts";
import rollback from "../../scenarios/catalog/generated/mongodb-rollback.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { pause } from "../../sim/faults/pause.ts";
import { ms } from "../../sim/kernel/time.ts";
import { renderReport } from "../page.ts";
import { renderAnimationFile } from "../readme/animation-file.ts";
import { escapeMarkup } from "../text/escape.ts";
import { renderAnimationSection } from "./animation-section.ts";
import { computeAnimationTimes, findKeyStep } from "./animation-times.ts";

function filmOf(scenario: Scenario): Animation {
  const options = { seed: 7, mode: "fast", record: true } as const;
  const { film } = runScenario(scenario, options).recording.cases[0]!;
  if (film === undefined) throw new Error(`${scenario.name} has no film`);
  return film;
}

const crash = filmOf(leaderCrash);

const sectionOf = (film: Animation): string =>
  renderAnimationSection({ animation: film, operations: [] }).markup;

test("a failover animation runs from the last write before it to the first write after it", (t) => {
  const names = crash.steps.map(({ name }) => name);
  t.deepEqual(names, [
    "write",
    "leader crashes",
    "leader suspected",
    "election",
    "new leader waiting",
    "writes resume",
  ]);
  t.is(crash.title, "How a follower took over after the leader crashed");
  t.is(names[findKeyStep(crash)], "new leader waiting");
  const [before, lost, , , waiting, again] = crash.steps;
  t.true(lost!.messages.some(({ fate, to }) => fate === "dropped" && to === "storage-a"));
  t.true(before!.until < lost!.from && waiting!.until < again!.from);
  const took = (again!.messages.at(-1)!.arrivedAt - lost!.from) / 1e6;
  t.true(
    again!.text.includes(`This is ${took.toFixed(2)}\u00a0s after the fault began.`),
    again!.text,
  );
});

test("a fault that starts after the leader's crash is not shown as the cause [slow]", (t) => {
  const bystander = pause({ machine: "router-b", from: ms(5_200), until: ms(5_300) });
  const { title, steps } = filmOf({ ...leaderCrash, faults: [...leaderCrash.faults, bystander] });
  t.is(title, "How a follower took over after the leader crashed");
  t.is(steps[1]!.name, "leader crashes");
});

test("each message of a write is caused by an earlier message", (t) => {
  for (const { messages } of [crash.steps[0]!, crash.steps.at(-1)!]) {
    t.is(messages[0]!.text.split(" ")[0], "put");
    t.is(messages.at(-1)!.kind, "done");
    for (const [index, { from, sentAt }] of messages.entries()) {
      const before = messages.slice(0, index);
      t.true(index === 0 || before.some(({ to, arrivedAt }) => to === from && arrivedAt <= sentAt));
    }
  }
});

test("the copies of the item match the writes that are shown [slow]", (t) => {
  const topology = { ...leaderCrash.topology, timerPhases: "fixed" } as const;
  const film = filmOf({ ...leaderCrash, topology, client: { timeout: ms(1_000) } });
  const [before, again] = [film.steps[0]!, film.steps.at(-1)!].map(
    ({ text }) => / writes (\d+) to key-5,/.exec(text)?.[1],
  );
  const last = (role: string, at: number) =>
    film.copies.findLast((copy) => copy.role === role && copy.at <= at)?.text;
  for (const role of ["storage-a", "storage-b", "storage-c"]) {
    t.is(last(role, film.steps[0]!.until), before, role);
  }
  t.is(last("storage-c", film.steps.at(-1)!.until), again);
  t.is(last("storage-a", film.steps.at(-1)!.until), before, "it is down");
});

test("a zone outage produces a deterministic animation [slow]", (t) => {
  const film = filmOf(leaderZoneOutage);
  t.regex(film.steps[1]!.text, /^Zone a has an outage/);
  t.deepEqual(filmOf(leaderZoneOutage), film);
  t.is(sectionOf(film), sectionOf(film));
});

test("steps are sequential, and the animation preserves the order of events in the run", (t) => {
  const { steps, length } = computeAnimationTimes(crash);
  let before = 0;
  for (const { from, until, instants } of steps) {
    t.is(from, before);
    const seconds = instants.map(([, second]) => second);
    t.deepEqual(
      [...seconds].sort((one, other) => one - other),
      seconds,
    );
    t.true(from < seconds[0]! && seconds.at(-1)! < until);
    before = until;
  }
  t.is(length, before);
  t.true(length > 15 && length < 40, `${length} s`);
});

// Users share reports, so that of a one-minute run must stay under 1 MB. This one needs 745 KB
// without its first animation, which leaves 255 KB. The next test's limit must stay below that.
test("a one-minute report with six failovers and its animations is under one megabyte [slow]", async (t) => {
  const faults = [3, 13, 23, 33, 43, 53].map((at) => `{ at: ${at}s, crash: leader, for: 4s }`);
  const scenario = await parseScenario(
    `{ systems: [dynamodb], workload: { rate: 100/s }, duration: 60s, faults: [${faults}] }`,
  );
  const options = { seed: 7, mode: "fast", record: true } as const;
  const page = renderReport(runScenario(scenario, options).recording);
  t.true(page.includes('<section class="film"'));
  t.true(Buffer.byteLength(page) < 1_000_000, `${Buffer.byteLength(page)} bytes`);
});

test("the page has an image, a link and a sentence for each step, within 130 KB", (t) => {
  const markup = sectionOf(crash);
  t.true(markup.length < 130_000, `${markup.length}`);
  for (const [index, { text }] of crash.steps.entries()) {
    t.true(markup.includes(`<li id="film=${index + 1}">`));
    t.true(markup.includes(`<p>${escapeMarkup(text)}</p>`), text);
  }
  t.is(markup.match(/<li id="film=\d+"><h3>.*?<svg /g)?.length, crash.steps.length);
  t.notRegex(markup.replace(/<script.*/s, ""), /NaN|Infinity|undefined|\[object/);
});

test("user text is escaped in an animation", (t) => {
  const evil = `</style><script>alert(1)</script>"'<b>`;
  const poison = <T>(value: T): T =>
    JSON.parse(
      JSON.stringify(value, (key, part: unknown) =>
        typeof part === "string" && !["look", "part", "fate", "group"].includes(key)
          ? part + evil
          : part,
      ),
    ) as T;
  const markup = sectionOf(poison(crash));
  t.false(markup.includes(evil));
  t.is(markup.match(/<script/g)?.length, 1);
  t.is(markup.match(/<\/style>/g)?.length, 1);
});

test("a write is followed through every role on its way to the index [slow]", (t) => {
  const film = filmOf(indexLag);
  t.deepEqual(
    film.steps.map(({ name }) => name),
    ["write", "write reaches the GSI"],
  );
  const [write, carried] = film.steps;
  const { messages } = carried!;
  t.true(messages.length >= 1);
  for (const title of ["table leader", "table follower", "GSI leader", "request router"])
    t.true(sectionOf(film).includes(`>${title}</text>`), title);
  t.regex(messages.at(-1)!.to, /^orders\/by-customer-/);
  for (const [index, { from }] of messages.entries()) {
    t.is(
      from,
      index === 0
        ? write!.messages.find(({ kind }) => kind === "append")!.from
        : messages[index - 1]!.to,
    );
  }
});

test("a standalone animation is an SVG file that names every step and has no script", (t) => {
  const svg = renderAnimationFile(crash);
  t.true(svg.startsWith("<svg xmlns="));
  t.false(svg.includes("<script"));
  for (const { name } of crash.steps) t.true(svg.includes(`${name}</text>`), name);
});

test("a lost write is followed to the new primary, which lacks it [slow]", (t) => {
  const film = filmOf({ ...rollback, cases: rollback.cases.slice(0, 1) });
  t.is(film.title, "How an acknowledged write was lost");
  const names = film.steps.map(({ name }) => name);
  t.deepEqual(
    [...names.slice(0, 2), names.at(-1)],
    ["network partition", "write acknowledged", "write lost"],
  );
  const { text, from } = film.steps[findKeyStep(film)]!;
  const [, primary, value] = /^(\S+) has taken over as primary\. The write of (\d+) /.exec(text)!;
  const copyAt = (role: string) =>
    film.copies.findLast((copy) => copy.role === role && copy.at <= from)!.text;
  t.is(copyAt("storage-a-1"), value!);
  t.not(copyAt(primary!), value!);
});

test("a stale read is shown with the write that it missed, in a system without versions", async (t) => {
  const file =
    "systems: cassandra:ONE\nduration: 8s\nworkload: { rate: 20/s }\nfaults: [{ at: 3s, isolate: leader-zone, for: 4s }]\nexpect: { violated: no-stale-reads }";
  const { steps } = filmOf(await parseScenario(file));
  const [, missed] = / The read misses (\d+), /.exec(steps.at(-1)!.text)!;
  t.true(steps.some(({ text }) => text.includes(` writes ${missed} to `)));
  t.false(steps.at(-1)!.text.includes(`gets ${missed}.`));
});
