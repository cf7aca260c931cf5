/** The thread of `hcl-parser.ts`, which loads this file by its path. */

import { getExpressionAst, parse } from "@cdktn/hcl2json";
import { runAsWorker } from "synckit";

export type HclReply = { readonly result: unknown } | { readonly syntaxError: string };

export async function parseInWorker(
  method: "parse" | "getExpressionAst",
  name: string,
  text: string,
): Promise<HclReply> {
  try {
    return { result: await { parse, getExpressionAst }[method](name, text) };
  } catch (error) {
    const { name: kind, code, message } = error as NodeJS.ErrnoException;
    // The parser reports invalid syntax with a plain Error.
    if (kind === "Error" && code === undefined) return { syntaxError: message };
    throw error;
  }
}

runAsWorker(parseInWorker);
