/** A scenario file as plain data, and the questions that the generator and the oracles ask of it. */

import { Document, isCollection, visit } from "yaml";

// biome-ignore lint/suspicious/noExplicitAny: the schema decides the keys at run time.
export type FileData = Record<string, any>;

export type Path = readonly (string | number)[];

export function formatFile(file: FileData): string {
  const document = new Document(file, { aliasDuplicateObjects: false });
  const blocks = [document.contents, document.get("faults")];
  visit(document, (_, node) => {
    if (isCollection(node)) node.flow = !blocks.includes(node);
  });
  return document.toString({ lineWidth: 0 });
}

/** Lists the path of every key and list item, with parents before their children. */
export const listPaths = (value: unknown): Path[] =>
  typeof value !== "object" || value === null
    ? []
    : (Array.isArray(value) ? [...value.entries()] : Object.entries(value)).flatMap(
        ([step, child]) => [[step], ...listPaths(child).map((path) => [step, ...path])],
      );

export const getValue = (file: FileData, path: Path) =>
  path.reduce((value, step) => value[step], file);

export function removePath(file: FileData, path: Path): FileData {
  const copy = structuredClone(file);
  const parent = getValue(copy, path.slice(0, -1));
  if (Array.isArray(parent)) parent.splice(Number(path.at(-1)), 1);
  else delete parent[path.at(-1)!];
  return copy;
}

/** Returns the systems as written, such as "cassandra:ONE". */
export const listSystems = (file: FileData): string[] =>
  file.systems.map((each: FileData) => each.system ?? each);

const listDatabases = (file: FileData) => listSystems(file).map((name) => name.split(":")[0]!);

export const relationalNames = ["relational", "postgres", "postgresql", "mysql"];

export const hasSystem = (file: FileData, ...names: readonly string[]): boolean =>
  listDatabases(file).some((name) => names.includes(name));

export const hasOnlySystems = (file: FileData, ...names: readonly string[]): boolean =>
  listDatabases(file).every((name) => names.includes(name));

export function listRequests({ workload = {} }: FileData): string[] {
  const { requests = workload.writes === "100%" ? ["put"] : ["get", "put"] } = workload;
  return typeof requests === "string" ? [requests] : listNames(requests);
}

export const hasRequest = (file: FileData, pattern: RegExp): boolean =>
  listRequests(file).some((name) => pattern.test(name));

/** A read-modify-write begins with a get. */
export const getRequests = /^get$|^read-then|unchanged$|^add-to-set$|^transfer$/;

export const hasReads = (file: FileData): boolean =>
  hasRequest(file, getRequests) || hasRequest(file, /query|scan/);

const listNames = (names: FileData): string[] =>
  Array.isArray(names) ? names : Object.keys(names);

/** Returns the Regions or data centers. It is empty for the zones of a single Region. */
export const listRegions = ({ table, topology }: FileData): string[] =>
  listNames(table?.regions ?? topology?.regions ?? topology?.dataCenters ?? []);

/** Returns the Regions, or else the zones. */
export const listSites = (file: FileData): string[] =>
  listRegions(file).length > 0
    ? listRegions(file)
    : listNames(file.topology?.zones ?? ["a", "b", "c"]);

export const hasGsi = ({ table }: FileData): boolean =>
  table?.indexes?.some((index: FileData) => index.partitionKey) === true;

export const isProvisioned = ({ table }: FileData): boolean => Boolean(table?.wcu ?? table?.rcu);
