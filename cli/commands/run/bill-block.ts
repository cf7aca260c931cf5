import { aboutCapacity, aboutPrices, billHeads, billRows } from "../../../properties/bill-text.ts";
import type { Bills, CaseBill } from "../../../properties/bills.ts";
import { type Cell, drawn, indented, type Paint, table, widest } from "../../terminal/terminal.ts";

/** What the load of each case costs, in this run and in a month that goes on like it. */
export function billBlock(bills: Bills, paint: Paint, width: number): string {
  const said = (sentences: readonly string[]): string =>
    indented(table([[{ text: sentences }]], width - 2));
  if (bills.cases.length === 0) {
    return `\n${paint.bold("the bill")}\n${said(["Nothing was used that is billed by use."])}`;
  }
  const several = bills.cases.length > 1;
  const blocks = bills.cases.map((bill) => {
    const head = several ? `the bill of ${bill.case}` : "the bill";
    return `\n${paint.bold(head)}\n${indented(linesOf(bill, paint))}${said(aboutCapacity(bill))}`;
  });
  return `${blocks.join("")}${several ? "\n" : ""}${said(aboutPrices(bills))}`;
}

function linesOf(bill: CaseBill, paint: Paint): string {
  const cells: readonly (readonly Cell[])[] = [
    billHeads.map((text) => ({ text, paint: paint.dim })),
    ...billRows(bill).map((row) => row.map((text) => ({ text }))),
  ];
  return drawn(
    cells,
    billHeads.map((_, column) => widest(cells, column) + 2),
  );
}
