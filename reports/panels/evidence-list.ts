import type { EvidenceLines } from "../../properties/evidence.ts";
import { type Markup, markup } from "../escape.ts";
import { table } from "./table.ts";
import { capitalised } from "./verdict-badge.ts";

export const evidenceList = (rows: EvidenceLines): Markup =>
  table({
    attributes: markup` style="margin-top:20px"`,
    columns: [
      { head: "Evidence", cell: ([label]) => label !== "" && capitalised(label) },
      { head: "Details", cell: ([, text]) => text },
    ],
    rows,
  });
