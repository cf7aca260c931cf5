/** House rules that no linter knows: a test of the code's form, each rule with what to use instead. */

import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import test from "ava";
import { messagesConserved } from "../properties/invariants/messages-conserved.ts";
import type { SystemChecks } from "../properties/system-checks.ts";

const root = fileURLToPath(new URL("../", import.meta.url));

const filesUnder = (folder: string): string[] =>
  readdirSync(root + folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !/\.(test|test-helper)\.ts$/.test(name))
    .map((name) => `${folder}/${name}`);

const pure = ["sim", "scenarios", "properties", "reports"].flatMap(filesUnder);

/** What makes a run depend on the machine, the engine or the moment. */
const banned: readonly (readonly [pattern: RegExp, instead: string, except?: RegExp])[] = [
  [/\bDate\b\s*[.(]|new Date\b/, "event.at, or times given as data", /timestamp\.ts$/],
  [/\bperformance\s*\./, "event.at"],
  [/\bMath\.random\b/, "effects.pick, a range in setTimer, or a named stream"],
  [/\bcrypto\b\s*\./, "a named stream"],
  [/\basync\s+(function|\()|\bawait\s|\bnew Promise\b|\bPromise\./, "the event queue"],
  [/\bset(Timeout|Interval|Immediate)\b|\bqueueMicrotask\b/, "effects.setTimer"],
  [/\bMath\.(log|log2|log10|log1p|exp|expm1|sin|cos|tan|pow|cbrt|sinh|tanh)\b/, "exact-math.ts"],
  [/[\w)\]]\s\*\*\s/, "multiplication, or exact-math.ts"],
  [/\.localeCompare\b|\.toLocale\w+|\bIntl\b/, "comparison of code units, our own formatting"],
  // Typed arrays sort by number, and a map's keys by code units, as they should.
  [
    /\.(sort|toSorted)\(\)/,
    "a comparison: sort() sorts as text",
    /(quantile|known-versions|order-edges|ordered-map|etcd-stores)\.ts$/,
  ],
  [/\bprocess\s*\.(?!\s*ts)/, "arguments: only cli touches the process"],
  [/\bFIXME\b|\bTODO\b|\bXXX\b/, "doing it, or an issue"],
];

for (const [pattern, instead, except] of banned) {
  test(`nothing in the pure folders matches ${pattern.source}; instead: ${instead}`, (t) => {
    const found = pure
      .filter((file) => except === undefined || !except.test(file))
      .flatMap((file) =>
        withoutComments(readFileSync(root + file, "utf8"))
          .split("\n")
          .flatMap((line, index) => (pattern.test(line) ? [`${file}:${index + 1} ${line}`] : [])),
      );
    t.deepEqual(found, []);
  });
}

/** Lines keep their numbers; texts stay, as a banned word in one is as good as gone wrong. */
const withoutComments = (text: string): string =>
  text
    .replaceAll(/\/\*[\s\S]*?\*\//g, (comment) => comment.replaceAll(/[^\n]/g, ""))
    .replaceAll(/(^|\s)\/\/.*$/gm, "");

test("every invariant of a system's folder, and those for any system, watch every run", async (t) => {
  const inFolder = filesUnder("properties")
    .filter((file) => file.includes("/invariants/"))
    .map((file) => file.replace(/^.*\//, "").replace(".ts", ""));
  const declared = new Set([messagesConserved.name]);
  for (const file of pure.filter((path) => /^properties\/[^/]+\/checks\.ts$/.test(path))) {
    const exported: Record<string, Partial<SystemChecks>> = await import(`../${file}`);
    for (const { name } of Object.values(exported).flatMap(({ invariants = [] }) => invariants)) {
      declared.add(name);
    }
  }
  t.deepEqual([...declared].sort(compare), inFolder.sort(compare));
});

test("counts that people read are followed by the right form: 1 item, 2 items", (t) => {
  const plural = /\$\{[^}]*\.(length|size)\} (\w+ )?(?!is|has|was|times|names|invariants)[a-z]+s\b/;
  const thrown = /Error\(|Violation\(/;
  const found = [...pure, ...filesUnder("aws"), ...filesUnder("cli")].flatMap((file) =>
    readFileSync(root + file, "utf8")
      .split("\n")
      .flatMap((line) =>
        plural.test(line) && !thrown.test(line) ? [`${file}: ${line.trim()}; use counted()`] : [],
      ),
  );
  t.deepEqual(found, []);
});

test("no file of the pure folders has outgrown its room", (t) => {
  const long = pure
    .map((file) => ({ file, lines: readFileSync(root + file, "utf8").split("\n").length - 1 }))
    .filter(({ lines }) => lines > 330);
  t.deepEqual(long, []);
});

/**
 * Words that said nothing to a newcomer, and the terms under which one would search. Names that stored files,
 * scenarios or the wire have are exceptions.
 */
const plainWords: readonly (readonly [word: string, instead: string, except?: RegExp])[] = [
  ["agenda", "pending events"],
  ["audience", "observers"],
  ["audit", "final read"],
  ["ballast", "bulk bytes"],
  ["beat", "node heartbeat, or heartbeat", /^(Beat|onBeat)$/],
  ["belief", "leader hint"],
  ["bold", "search mode, unless it is a typeface", /^bold$/],
  ["born", "split position"],
  ["careful", "search mode"],
  ["cast", "role registry", /^castVote$/],
  [
    "cell",
    "role instance, unless it is a table's",
    /^(Cell|cells(Of)?|recorded-cells)$|[a-z]Cells?$/,
  ],
  ["course", "timeline", /^course(-chart|Chart|Figure|Of|Question)?$|^Course/],
  ["cover", "delegated lease", /^coversAll$/],
  [
    "customer",
    "callbacks, unless it is somebody who orders",
    /^(Customers|customers|byCustomer|isCustomers|customersOrders|one-query-for-a-customers-orders)$/,
  ],
  ["deaf", "ignores requests"],
  ["door", "host node", /^doorOf$/],
  ["errand", "logical request"],
  ["exhibit", "bug report"],
  ["fate", "delivery verdict"],
  ["feed", "index queue", /^withLineFeeds$/],
  ["gallery", "bug catalogue"],
  ["grounds", "reproduction scenario"],
  ["guard", "invariant monitor"],
  ["hardship", "fault"],
  ["hunt", "bug search, or search"],
  ["manner", "options"],
  [
    "mark",
    "coverage point",
    /^(CaseMark|DrawnMark|Mark|MarkLeft|MarksUnderFaults|marks?|markFeature|markOnLine|marksNeverLeft|marksOf|marks-(in-code|under-faults))$|^(gap|gzip|most|one|program|record|violation)-?Marks?$|^program-mark$/,
  ],
  ["mistake", "injected bug", /^(ConsumerMistake|Mistakes|mistake|mistakeIn|ownMistake)$/],
  ["moment", "highlight"],
  ["outlook", "pruning index"],
  ["party", "client group"],
  ["passage", "admission event"],
  ["pen", "effect buffer"],
  ["performer", "event dispatcher"],
  ["post", "exchange, or invariant monitor"],
  ["posture", "role status", /^PostureNow$/],
  [
    "room",
    "headroom, unless it is space on a disk or a line",
    /^(NodeRoom|armRooms|bursts-?have-?room|has-?room|hasRoomForClocks|littleRoom|makeRoom|onNodeRoom|onRoomTimer|rooms?|roomFor|roomForNames|roomOf|room-to-write)$/i,
  ],
  ["roster", "members ever"],
  ["seat", "client, or site"],
  ["shelf", "partition's shards"],
  ["sight", "what was seen, or invariant monitor"],
  ["stamp", "timestamp", /^(stamps-?rise|(next|latest)Stamp)$/i],
  ["stretch", "interval"],
  ["swarm", "random faults"],
  ["temper", "search mode"],
  ["upkeep", "maintenance"],
  ["voice", "last heard"],
  ["weather", "random faults", /^(any-weather(-in-a-region)?|index-under-weather|inWeather)$/],
];

const formerNames = /(^|\/)(former|released)(\.ts$|\/)|kernel\/fault\.ts$/;

test("functions, types and files have names that one would search for", (t) => {
  const found = [...pure, ...filesUnder("aws"), ...filesUnder("cli")]
    .filter((file) => !formerNames.test(file))
    .flatMap((file) =>
      [...namesIn(file)].flatMap((name) => {
        const words = (name.match(/[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
        return plainWords
          .filter(([word, , except]) => words.some(isOneOf(word)) && !except?.test(name))
          .map(([word, instead]) => `${file}: ${name}; for "${word}" say ${instead}`);
      }),
    );
  t.deepEqual(found, []);
});

const isOneOf = (word: string) => (said: string) =>
  said === word ||
  said === `${word}s` ||
  said === `${word}es` ||
  said === word.replace(/y$/, "ies");

function* namesIn(file: string): Generator<string> {
  yield file.replace(/^.*\//, "").replace(".ts", "");
  const declared =
    /^(?:export )?(?:async )?(?:function\*?|class|interface|type|const) ([A-Za-z]\w*)/gm;
  for (const [, name = ""] of readFileSync(root + file, "utf8").matchAll(declared)) yield name;
}

const compare = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);
