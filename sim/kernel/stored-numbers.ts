import { NumberColumn } from "./number-column.ts";
import type { Scratch } from "./scratch.ts";

interface PagingOptions {
  /** The number of pages to cache in memory. */
  readonly pagesAtHand?: number;
  /** The maximum number of rows per page. `scratch.held` can lower it. */
  readonly longestPage?: number;
}

/** A table of fixed-width numeric rows in scratch storage, with a few pages cached in memory. */
export class StoredNumbers {
  length = 0;
  private readonly scratch: Scratch;
  private readonly columns: number;
  private readonly pageLength: number;
  /** The scratch offset of each page. */
  private readonly starts: number[] = [];
  /**
   * A direct-mapped page cache. It holds several pages because readers may be at different
   * positions.
   */
  private readonly atHand: ({ page: number; readonly rows: Float64Array } | undefined)[];
  /** The last page, which stays in memory until it is full. */
  private readonly filling: Float64Array;

  constructor(
    scratch: Scratch,
    columns: number,
    { pagesAtHand = 32, longestPage = 4_096 }: PagingOptions = {},
  ) {
    this.scratch = scratch;
    this.columns = columns;
    this.pageLength = Math.min(longestPage, scratch.held);
    this.atHand = new Array(pagesAtHand).fill(undefined);
    this.filling = new Float64Array(this.pageLength * columns);
  }

  push(row: ArrayLike<number>): void {
    this.filling.set(row, (this.length % this.pageLength) * this.columns);
    this.length += 1;
    if (this.length % this.pageLength !== 0) return;
    this.starts.push(this.scratch.append(new Uint8Array(this.filling.buffer)));
  }

  at(rowIndex: number, column: number): number {
    return this.pageOf(rowIndex)[(rowIndex % this.pageLength) * this.columns + column]!;
  }

  /** Returns a view of a row. The view is valid until another row is read. */
  row(rowIndex: number): Float64Array {
    const from = (rowIndex % this.pageLength) * this.columns;
    return this.pageOf(rowIndex).subarray(from, from + this.columns);
  }

  /** Loads all rows into memory. */
  inMemory(): { at(row: number, column: number): number } {
    const columns = Array.from({ length: this.columns }, () => new NumberColumn(this.length));
    for (let from = 0; from < this.length; from += this.pageLength) {
      const page = this.pageOf(from);
      const rows = Math.min(this.pageLength, this.length - from);
      columns.forEach((column, columnIndex) => {
        for (let row = 0; row < rows; row += 1) {
          column.put(from + row, page[row * this.columns + columnIndex]!);
        }
      });
    }
    // Clear the cache. A run can have hundreds of these tables, and each would otherwise retain a
    // page.
    this.atHand.fill(undefined);
    return { at: (row, column) => columns[column]!.at(row) };
  }

  private pageOf(rowIndex: number): Float64Array {
    const page = Math.floor(rowIndex / this.pageLength);
    const cached = this.atHand[page % this.atHand.length];
    return cached?.page === page ? cached.rows : this.read(page);
  }

  private read(page: number): Float64Array {
    const start = this.starts[page];
    if (start === undefined) return this.filling;
    const slot = page % this.atHand.length;
    const evicted = this.atHand[slot];
    if (evicted !== undefined) evicted.page = page;
    const { rows } = evicted ?? { rows: new Float64Array(this.filling.length) };
    this.atHand[slot] ??= { page, rows };
    this.scratch.read(start, new Uint8Array(rows.buffer));
    return rows;
  }
}
