import {
  billHeads,
  billRows,
  describeBillCapacity,
  describeBillPrices,
} from "../../../properties/bill-text.ts";
import type { Bills, CaseBill } from "../../../properties/bills.ts";
import {
  type Cell,
  indented,
  type Paint,
  renderColumns,
  table,
  widestCell,
} from "../../terminal/terminal.ts";

/** Renders the cost of each case's workload, for this run and extrapolated to a month. */
export function renderBills(bills: Bills, paint: Paint, width: number): string {
  const paragraph = (sentences: readonly string[]): string =>
    indented(table([[{ text: sentences }]], width - 2));
  if (bills.cases.length === 0) {
    return `\n${paint.bold("bill")}\n${paragraph(["The run had no billable usage."])}`;
  }
  const several = bills.cases.length > 1;
  const blocks = bills.cases.map((bill) => {
    const head = several ? `bill for ${bill.case}` : "bill";
    return `\n${paint.bold(head)}\n${indented(renderBillTable(bill, paint))}${paragraph(describeBillCapacity(bill))}`;
  });
  return `${blocks.join("")}${several ? "\n" : ""}${paragraph(describeBillPrices(bills))}`;
}

function renderBillTable(bill: CaseBill, paint: Paint): string {
  const cells: readonly (readonly Cell[])[] = [
    billHeads.map((text) => ({ text, paint: paint.dim })),
    ...billRows(bill).map((row) => row.map((text) => ({ text }))),
  ];
  return renderColumns(
    cells,
    billHeads.map((_, column) => widestCell(cells, column) + 2),
  );
}
