/** Reads the YAML and JSON files that a Serverless Framework service includes with `${file(…)}`. */

import { InputError, rethrowIfMisencoded, tryParseJson } from "../parsing.ts";
import type { Yaml } from "../yaml-reader.ts";
import type { TemplateBudget } from "./template-budget.ts";
import { tryParseYaml } from "./yaml-template.ts";

export interface IncludeSource {
  readonly loadYaml: () => Yaml;
  /** Throws if the file cannot be read. */
  readonly readIncludedFile?: ((path: string) => string) | undefined;
  readonly listFiles?: (() => readonly string[]) | undefined;
}

/** Returns undefined for a script, an absolute path, and a file that is missing or invalid. */
export type IncludeLoader = (path: string) => unknown;

export function createIncludeLoader(
  { loadYaml, readIncludedFile }: IncludeSource,
  budget: TemplateBudget,
): IncludeLoader {
  const documents = new Map<string, unknown>();
  let totalLength = 0;
  function read(path: string): string | undefined {
    if (!/^(?![/\\~]|\w:).*\.(?:ya?ml|json)$/.test(path)) return undefined;
    try {
      return readIncludedFile?.(path);
    } catch (error) {
      rethrowIfMisencoded(error);
      return undefined;
    }
  }
  function load(path: string): unknown {
    const text = read(path);
    if (text === undefined) return undefined;
    totalLength += text.length;
    budget.check("file", totalLength);
    // Each file has its own YAML limits, so the steps bound the total.
    budget.read(text);
    const document = tryParseJson(text) ?? tryParseYaml(text, loadYaml(), budget);
    if (document instanceof InputError) throw document;
    // A syntax error is not reported, because it can quote a secret.
    if (document instanceof Error) return undefined;
    budget.checkDocument(document);
    return document;
  }
  return (path) => {
    if (!documents.has(path)) documents.set(path, load(path));
    return documents.get(path);
  };
}
