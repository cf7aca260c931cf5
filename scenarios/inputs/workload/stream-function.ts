/** `--function`: what a Lambda function's event source mapping says, such as "batch=500,window=5s,bisect". */

import { parseDuration } from "../../../sim/parts/duration-text.ts";
import type { DescribedReader } from "../../engine/described-table.ts";
import { parseCount } from "./quantities.ts";

const kinds = ["insert", "modify", "remove", "expired"] as const;

/** What may stand behind each word; undefined: not that. */
const readers: Readonly<Record<string, (text: string) => Partial<DescribedReader> | undefined>> = {
  batch: (text) => counted(text, 1, 10_000, (batch) => ({ batch })),
  window: (text) => {
    const window = parseDuration(text);
    return window !== undefined && window <= 300e6 ? { window } : undefined;
  },
  parallel: (text) => counted(text, 1, 10, (parallel) => ({ parallel })),
  only: (text) => {
    const only = kinds.find((kind) => kind === text);
    return only && { only };
  },
  retries: (text) => counted(text, 0, 10_000, (retries) => ({ retries })),
  bisect: (text) => (text === "" ? { bisect: true } : undefined),
  partial: (text) => (text === "" ? { partial: true } : undefined),
  "fails-on": (text) => (text === "" ? undefined : { poison: text }),
};

/** Undefined: a word that it does not know, or one twice, or a figure that Lambda does not take. */
export function readFunction(text: string): DescribedReader | undefined {
  const said = new Map<string, Partial<DescribedReader>>();
  for (const part of text.split(",")) {
    const [name = "", ...rest] = part.trim().split("=");
    const read = Object.hasOwn(readers, name) ? readers[name]!(rest.join("=")) : undefined;
    if (read === undefined || said.has(name)) return undefined;
    said.set(name, read);
  }
  return Object.assign({}, ...said.values());
}

function counted(
  text: string,
  least: number,
  most: number,
  made: (count: number) => Partial<DescribedReader>,
): Partial<DescribedReader> | undefined {
  const count = parseCount(text);
  return count !== undefined && count >= least && count <= most ? made(count) : undefined;
}
