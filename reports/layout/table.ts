import { type Markup, type MarkupPart, markup } from "../text/escape.ts";

export interface HtmlColumn<Row> {
  readonly head: MarkupPart;
  /** True for a numeric column, which is right-aligned. */
  readonly number?: boolean;
  readonly cell: (row: Row) => MarkupPart;
}

export interface HtmlTable<Row> {
  readonly caption?: string;
  readonly columns: readonly HtmlColumn<Row>[];
  readonly rows: readonly Row[];
  readonly attributes?: Markup;
}

/** Renders an HTML table. A cell is either markup or text, which is escaped. */
export function renderHtmlTable<Row>({
  caption,
  columns,
  rows,
  attributes,
}: HtmlTable<Row>): Markup {
  const classAttribute = ({ number }: HtmlColumn<Row>): Markup | false =>
    number === true && markup` class="number"`;
  const heads = columns.map(
    (column) => markup`<th scope="col"${classAttribute(column)}>${column.head}</th>`,
  );
  const cells = (row: Row): Markup[] =>
    columns.map((column) => markup`<td${classAttribute(column)}>${column.cell(row)}</td>`);
  return markup`<table${attributes}>${caption !== undefined && markup`<caption>${caption}</caption>`}<thead><tr>${heads}</tr></thead><tbody>
${rows.map(
  (row) => markup`<tr>${cells(row)}</tr>
`,
)}</tbody></table>`;
}
