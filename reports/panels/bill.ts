import {
  type BillBasis,
  billRows,
  describeBillCapacity,
  describeBillPrices,
  listBillHeads,
} from "../../properties/capacity/bill-text.ts";
import type { Bills, CaseBill } from "../../properties/results/bills.ts";
import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { type HtmlColumn, renderHtmlTable } from "../layout/table.ts";
import { type Markup, markup } from "../text/escape.ts";

/** Renders the cost of the workload. Returns undefined if no case is billed by usage. */
export function renderBillSection(bills: Bills, basis: BillBasis, id = "bill"): Markup | undefined {
  if (bills.cases.length === 0) return undefined;
  const several = bills.cases.length > 1;
  const tables = bills.cases.map(
    (bill) =>
      markup`${several && markup`<h3 class="sub">${bill.case}</h3>`}${renderBillTable(bill, basis)}${renderNote(describeBillCapacity(bill))}`,
  );
  return renderDisclosure(
    id,
    "The bill",
    "What does this workload cost?",
    [tables, renderNote(describeBillPrices(bills, basis))],
    { isOpen: !several },
  );
}

function renderBillTable(bill: CaseBill, basis: BillBasis): Markup {
  const columns = listBillHeads(basis).map(
    (head, index): HtmlColumn<readonly string[]> => ({
      head: head || "item",
      number: index > 0,
      cell: (row) => row[index] ?? "",
    }),
  );
  return markup`<div class="wide" tabindex="0">${renderHtmlTable({ columns, rows: billRows(bill, basis), attributes: markup` class="bill"` })}</div>`;
}

const renderNote = (sentences: readonly string[]): Markup =>
  markup`<p class="small soft">${sentences.join(" ")}</p>`;
