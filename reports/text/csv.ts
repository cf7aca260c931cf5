export type CsvCell = string | number | undefined;

export const formatCsvRow = (cells: readonly CsvCell[]): string =>
  `${cells.map(formatCell).join(",")}\n`;

/** A spreadsheet evaluates a cell that starts with =, +, - or @. Some also start a cell at ";". */
function formatCell(cell: string | number = ""): string {
  if (typeof cell === "number") return Number.isNaN(cell) ? "" : String(cell);
  if (/^-\d+(\.\d+)?$/.test(cell)) return cell;
  const text = cell.replace(/(^|[;\t\r\n])(?=[\s"]*[=+\-@])/g, "$1'");
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
