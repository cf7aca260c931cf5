import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { renderArticle } from "../reports/site/markdown.ts";
import { databaseNames } from "../scenarios/systems/registry/databases.ts";

const docs = new URL("../docs/", import.meta.url);
const pages = ["", "generated/"]
  .flatMap((folder) => readdirSync(new URL(folder, docs)).map((name) => folder + name))
  .filter((name) => name.endsWith(".md"));

function parsePage(file: URL) {
  const links: string[] = [];
  const { sections } = renderArticle(readFileSync(file, "utf8"), (target) => {
    links.push(target);
    return target;
  });
  return { links, anchors: sections.map(({ anchor }) => `#${anchor}`) };
}

test("the index links to every page of the manual", (t) => {
  const { links } = parsePage(new URL("README.md", docs));
  t.deepEqual(
    pages.filter((page) => !links.includes(page)),
    ["README.md"],
  );
});

test("every link in the manual leads to a file and a heading that exist", (t) => {
  const parsed = new Map(
    [...pages, "example/README.md", "../README.md", "../CONTRIBUTING.md", "../CHANGELOG.md"]
      .map((name) => new URL(name, docs))
      .map((file) => [file.pathname, { file, ...parsePage(file) }]),
  );
  const isBroken = (target: URL): boolean =>
    target.hash === ""
      ? !existsSync(target)
      : !parsed.get(target.pathname)?.anchors.includes(target.hash);
  const broken = [...parsed.values()].flatMap(({ file, links }) =>
    links
      .filter((link) => !link.startsWith("https:") && isBroken(new URL(link, file)))
      .map((link) => `${file.pathname} links to ${link}`),
  );
  t.deepEqual(broken, []);
});

test("the guide has at most 8,000 words, and the README at most 120 lines", (t) => {
  const read = (name: string): string => readFileSync(new URL(name, docs), "utf8").trim();
  const contents = read("README.md")
    .split(/^## /m)
    .find((section) => section.startsWith("Guide"));
  const guide = contents?.match(/[\w-]+\.md/g) ?? [];
  t.true(guide.length > 0);
  const words = guide.flatMap((name) => read(name).split(/\s+/)).length;
  t.true(words <= 8_000, `the guide has ${words} words; move details to the reference`);
  const lines = read("../README.md").split("\n").length;
  t.true(lines <= 120, `the README has ${lines} lines`);
});

const limitsIntroduction = `# Limits of each system

This page lists what the model of each system leaves out, and what it assumes where its sources are silent.
[Model](../model.md) describes what is simulated. The text is generated from the README in each folder of
\`sim/systems\`, and short file names refer to that folder.

The capacity of [machines](../model.md#machines) is assumed. Heartbeats, lock renewals and log replay need no CPU, so failovers caused by overload are not modeled.
A write queued on a slow disk stays slow after the fault.

For DynamoDB, "the paper" and a section number alone refer to Elhemali et al., "Amazon DynamoDB" (USENIX ATC '22). Under Transactions,
"the paper" is Idziorek et al., "Distributed Transactions at Scale in Amazon DynamoDB" (ATC '23). Dynamo's paper is DeCandia et al. (SOSP 2007).
`;

const tableFileLimits = `
## Ignored input

A table file can have input that Quorate does not evaluate.

| Input | Makes the answer unknown if | Supply |
| --- | --- | --- |
| Scheduled scaling, a step or custom policy | Its lowest capacity, which is simulated, throttles, and its highest meets the target | \`--wcu\`, \`--rcu\`, \`--index-wcu\`, \`--index-rcu\` |
| Suspended or disabled scale-in | A capacity throttles after it has decreased | The same |
| A nested stack, custom resource, macro, plugin or remote module that concerns scaling; a legacy global table | The table is provisioned | The same |
| A replica's own read capacity | Clients read in every Region | \`--rcu\`, \`--max-rcu\` |
| A Lambda event source's settings | The consumer would fall behind | \`--function\` |
| \`.env\` or \`.env.STAGE\`, which Serverless 4 loads | A deciding value uses \`env:\` | \`--parameter\` |
| An unknown field | Its name suggests capacity, indexes or replicas | Correct or remove it |

A cost target is also unknown if only the bill depends on the input. Alarms, IAM, backups, tags, Kinesis streams and Contributor Insights
change no answer.

## Size of table files

Reading a [table file](../capacity.md#table-files) stops with exit code 254 at these limits. They count work and not time, so they are the same on
every machine.

| Limit | Maximum |
| --- | --- |
| A file | 50,000,000 characters |
| YAML, also with its aliases expanded, or the HCL of a directory and its local modules | 2,000,000 characters |
| YAML anchors and aliases | 5,000 |
| Nested lists and objects in JSON or YAML | 200 levels |
| Nested expressions, conditions and references | 400 levels |
| Nested Terraform modules | 20 levels |
| One value or resource | 1,000,000 characters and elements |
| One list in a resource, except in Terraform source | 1,000 elements |
| DynamoDB and auto scaling resources | 2,000 |
| Evaluation steps | 1,000,000 |
`;

/** Returns a system's README without its map of source files, and with the omissions first. */
function extractLimits(system: string): string {
  const text = readFileSync(new URL(`../sim/systems/${system}/README.md`, docs), "utf8");
  const [introduction = "", ...sections] = text.split(/^(?=## )/m);
  const partly = [...text.matchAll(/^\| (.+?) \| .*`.* \| .+? \| (.+) \|$/gm)]
    .filter(() => text.includes("| Source | Not modeled |"))
    .map(([, behavior, omitted]) => `| ${behavior} | ${omitted} |\n`);
  const table = `## Partly modeled\n\n| Behavior | Not modeled |\n| --- | --- |\n${partly.join("")}`;
  return [
    introduction.split("\n")[0]!,
    ...sections.filter((section) => section.startsWith("## Not modeled")),
    ...(partly.length > 0 ? [table] : []),
    ...sections.filter(
      (section) => !/^## (Not modeled|Implemented behavior|Results)/.test(section),
    ),
  ]
    .map((section) => `\n${section.trim().replaceAll(/^#/gm, "##")}\n`)
    .join("");
}

test("docs/generated/limits.md matches the systems' READMEs; UPDATE_GOLDEN=1 rewrites it", (t) => {
  const systems = [...databaseNames, "metadata-2015", "dns-2025"];
  const folder = new URL("../sim/systems/", docs);
  const documented = readdirSync(folder).filter((name) =>
    existsSync(new URL(`${name}/README.md`, folder)),
  );
  t.deepEqual([...systems].sort(), documented.sort());
  const page = limitsIntroduction + systems.map(extractLimits).join("") + tableFileLimits;
  const file = new URL("generated/limits.md", docs);
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, page);
  t.is(readFileSync(file, "utf8"), page);
});
