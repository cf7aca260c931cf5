/** Text that a spreadsheet would run as a formula gets a leading apostrophe. */
function formatCell(cell: unknown): string {
  const raw = String(cell ?? "");
  const text = /^\s*[=+\-@]|^[\t\r]/.test(raw) && Number.isNaN(Number(raw)) ? `'${raw}` : raw;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export const formatCsv = (lines: readonly (readonly unknown[])[]): string =>
  lines.map((cells) => `${cells.map(formatCell).join(",")}\n`).join("");
