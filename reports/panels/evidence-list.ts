import type { EvidenceLines } from "../../properties/outcome/evidence.ts";
import { renderHtmlTable } from "../layout/table.ts";
import { capitalizeFirst } from "../layout/verdict-badge.ts";
import { type Markup, markup } from "../text/escape.ts";

export const renderEvidenceList = (rows: EvidenceLines): Markup =>
  renderHtmlTable({
    attributes: markup` style="margin-top:20px"`,
    columns: [
      { head: "Evidence", cell: ([label]) => label !== "" && capitalizeFirst(label) },
      { head: "Details", cell: ([, text]) => text },
    ],
    rows,
  });
