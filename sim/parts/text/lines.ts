/**
 * Splits text that arrives in chunks into lines, and yields the lines that each chunk completes.
 * Line endings (LF, CRLF or CR) are removed. Any text after the last line ending is yielded as a
 * final line.
 */
export function* splitIntoLines(chunks: Iterable<string>): Generator<readonly string[]> {
  // Collect the parts of a long line and join them once, instead of concatenating on every chunk.
  let partialLine: string[] = [];
  let endsInReturn = false;
  for (const chunk of chunks) {
    // Skip the LF of a CRLF that is split across two chunks.
    const text = endsInReturn && chunk.startsWith("\n") ? chunk.slice(1) : chunk;
    if (chunk !== "") endsInReturn = chunk.endsWith("\r");
    const lines = text.includes("\r") ? text.split(/\r\n?|\n/) : text.split("\n");
    const last = lines.pop() ?? "";
    if (lines.length > 0) {
      lines[0] = partialLine.join("") + lines[0];
      partialLine = [];
      yield lines;
    }
    if (last !== "") partialLine.push(last);
  }
  if (partialLine.length > 0) yield [partialLine.join("")];
}
