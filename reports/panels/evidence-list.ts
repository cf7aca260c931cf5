import type { EvidenceLines } from "../../properties/outcome/evidence.ts";
import { type Markup, markup } from "../escape.ts";
import { renderHtmlTable } from "./table.ts";
import { capitalizeFirst } from "./verdict-badge.ts";

export const renderEvidenceList = (rows: EvidenceLines): Markup =>
  renderHtmlTable({
    attributes: markup` style="margin-top:20px"`,
    columns: [
      { head: "Evidence", cell: ([label]) => label !== "" && capitalizeFirst(label) },
      { head: "Details", cell: ([, text]) => text },
    ],
    rows,
  });
