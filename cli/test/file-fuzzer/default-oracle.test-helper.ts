/** A plain name means the product's default, which this file copies from the manual. */

import type { RunResult } from "../../../properties/results/run-result.ts";
import { type FileData, getRequests, hasRequest } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

interface ProductDefault {
  /** The database's name in the setup line. */
  readonly title: string;
  readonly writes?: string;
  readonly reads?: string;
  /** The words of the setup line, if they are not the levels. */
  readonly words?: string;
  readonly sdk?: string;
}

/** MongoDB manual: the default is w:1 if the members with data are at most a majority of the voters. */
function getWriteConcern({ topology = {} }: FileData): string {
  const sites: FileData[] = Object.values(
    topology.zones ?? topology.regions ?? topology.dataCenters ?? {},
  );
  const members = sites.map(({ arbiter, nodes = 1 }) => (arbiter ? 0 : nodes));
  const withData = members.reduce((sum, count) => sum + count, 0);
  const arbiters = sites.filter(({ arbiter, voter }) => arbiter ?? voter).length;
  return arbiters > 0 && withData <= Math.floor((withData + arbiters) / 2) + 1 ? "w:1" : "majority";
}

function findDefault(name: string, file: FileData): ProductDefault | undefined {
  const dynamodb = { title: "DynamoDB", reads: "eventual", sdk: "javascript" };
  const postgres = { title: "PostgreSQL", writes: "local", words: "asynchronous replication" };
  return {
    dynamodb,
    "dynamodb-partition": dynamodb,
    dynamo: { title: "Dynamo", writes: "R2W2" },
    cassandra: { title: "Cassandra", writes: "LOCAL_ONE", reads: "LOCAL_ONE" },
    mongodb: { title: "MongoDB", writes: getWriteConcern(file), reads: "local" },
    ...{ postgres, postgresql: postgres, relational: postgres },
    mysql: { ...postgres, title: "MySQL" },
  }[name];
}

/** The other databases send a stated level with each request, so their fingerprints include its name. */
const summarize = (cases: RunResult["cases"]): string =>
  JSON.stringify(
    cases.map(({ system, fingerprint, measures }) => [
      /^dynamo/.test(system) && fingerprint,
      measures,
    ]),
  );

/** The setup line states the defaults of a plain name, and writing them out changes nothing. */
export async function* checkDefaults({
  file,
  out: printed,
  result,
  rerun,
}: Pick<FileRun, "file" | "out" | "result" | "rerun">): AsyncGenerator<string, void, void> {
  const { workload, client } = file;
  const line = /^ {2}setup {2}.*(\n {9}.*)*/m.exec(printed)?.[0].replace(/\s+/g, " ") ?? "";
  const choosesReads = workload.reads || workload.strongReads;
  const systems: unknown[] = [];
  for (const listed of file.systems) {
    const entry = typeof listed === "string" ? { system: listed } : listed;
    const product = findDefault(entry.system, file);
    const writes = workload.writeLevel ? undefined : product?.writes;
    const reads = choosesReads ? undefined : product?.reads;
    systems.push(
      product === undefined
        ? listed
        : {
            ...entry,
            consistency: product.reads && (writes ?? reads) ? { writes, reads } : writes,
            client: product.sdk
              ? { sdk: client?.sdk ?? product.sdk, ...entry.client }
              : entry.client,
          },
    );
    if (product === undefined) continue;
    const stated = new RegExp(`${product.title}\\b[^(]*\\(.*?\\)`).exec(line)?.[0] ?? "";
    const levels = [hasRequest(file, /^put$/) && writes, hasRequest(file, getRequests) && reads];
    for (const level of levels)
      if (level && !stated.includes(product.words ?? level))
        yield `the setup line lacks a level: ${level} in${line}`;
  }
  if (systems.every((each, index) => each === file.systems[index])) return;
  const { code, out, err } = await rerun("run", { ...file, systems }, "--json", "--no-shrink");
  if (code > 2) return yield `exit code ${code}: ${JSON.stringify(systems)} ${err}`;
  const { cases }: RunResult = JSON.parse(out);
  if (summarize(cases) !== summarize(result.cases))
    yield `another run: with ${JSON.stringify(systems)}`;
}
