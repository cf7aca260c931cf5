/**
 * The header of `trace.bin`. The file has this one line of JSON, followed by the binary trace of
 * each case.
 */

import { readFileSync } from "node:fs";
import type { Trace } from "../../sim/kernel/trace/trace.ts";
import { decodeTrace, encodeTrace } from "../../sim/kernel/trace/trace-codec.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { createCaseReader } from "./stored-cases.ts";

interface TraceFileHeader {
  readonly tool: "quorate";
  readonly cases: readonly { readonly name: string; readonly bytes: number }[];
}

export type NamedTraces = readonly { readonly name: string; readonly trace: Trace }[];

export function* encodeTraceFile(traces: NamedTraces): Generator<string | Uint8Array> {
  const encoded = traces.map(({ name, trace }) => ({ name, bytes: encodeTrace(trace) }));
  const cases = encoded.map(({ name, bytes }) => ({ name, bytes: bytes.length }));
  yield `${JSON.stringify({ tool: "quorate", cases } satisfies TraceFileHeader)}\n`;
  for (const { bytes } of encoded) yield bytes;
}

/** @throws RangeError if the file is not a complete trace file */
export function readTraceFile(path: string): NamedTraces {
  const readCase = createCaseReader(path);
  return decodeTraceFile(readFileSync(path)).map(({ name, trace }) => ({
    name: readCase(name),
    trace,
  }));
}

/** @throws RangeError if the bytes are not a complete trace file */
export function decodeTraceFile(bytes: Uint8Array): NamedTraces {
  const end = bytes.indexOf("\n".charCodeAt(0));
  const { cases } = parseHeader(new TextDecoder().decode(bytes.subarray(0, Math.max(end, 0))));
  let start = end + 1;
  const traces = cases.map(({ name, bytes: length }) => {
    const part = bytes.subarray(start, start + length);
    start += length;
    return { name, trace: decodeTrace(part) };
  });
  if (start === bytes.length) return traces;
  throw new RangeError(`the file has ${countOf(bytes.length, "byte")}, expected ${start}`);
}

function parseHeader(text: string): TraceFileHeader {
  try {
    const head = JSON.parse(text) as Partial<TraceFileHeader>;
    if (head.tool === "quorate" && head.cases?.every(isCaseEntry) === true)
      return head as TraceFileHeader;
  } catch {
    // Invalid JSON gets the same error as an invalid header.
  }
  throw new RangeError('the file does not begin with a line such as {"tool":"quorate","cases":[]}');
}

const isCaseEntry = ({ name, bytes }: TraceFileHeader["cases"][number]): boolean =>
  typeof name === "string" && Number.isSafeInteger(bytes) && bytes >= 0;
