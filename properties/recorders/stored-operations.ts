import type { Operation } from "../../sim/client/history.ts";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import { StoredNumbers } from "../../sim/kernel/stored-numbers.ts";
import { getBucketIndex } from "../../sim/parts/collections/hash-buckets.ts";
import type { RowGroup, Rows } from "../../sim/parts/collections/stored-list.ts";
import { getRegionlessItemName } from "../history-analysis/global-item-name.ts";
import { column, columnCount, RowFormat } from "./operation-row.ts";

/**
 * Stores operations outside memory in arrival order, and also grouped by item once a checker needs
 * that.
 */
export class StoredOperations implements Rows<Operation> {
  private readonly scratch: Scratch;
  private readonly rows: StoredNumbers;
  private readonly format = new RowFormat();
  /**
   * The operations partitioned by item, so that a per-item checker reads the data once rather than
   * once per item.
   */
  private byItem: { readonly length: number; readonly parts: readonly StoredNumbers[] } | undefined;

  constructor(scratch: Scratch) {
    this.scratch = scratch;
    this.rows = new StoredNumbers(scratch, columnCount, { longestPage: 1_024 });
  }

  get length(): number {
    return this.rows.length;
  }

  push(operation: Operation): void {
    this.rows.push(this.format.rowOf(operation, this.length));
  }

  at(index: number): Operation {
    return this.format.operationIn(this.rows, index);
  }

  /**
   * Yields pieces that each hold all operations on a subset of the items. Returns undefined if any
   * operation spans several items.
   */
  pieces(): Iterable<RowGroup<Operation>> | undefined {
    if (!this.format.isOfSingleItems) return undefined;
    if (this.byItem?.length !== this.length) {
      this.byItem = { length: this.length, parts: this.partitionByItem() };
    }
    return this.readParts(this.byItem.parts);
  }

  private *readParts(parts: readonly StoredNumbers[]): Generator<RowGroup<Operation>, void> {
    for (const part of parts) {
      const rows = part.inMemory();
      yield {
        items: Array.from({ length: part.length }, (_, row) => this.format.operationIn(rows, row)),
        placeOf: (row) => rows.at(row, column.place),
      };
    }
  }

  /**
   * Distributes the rows by item over up to 256 parts, so that each part is about a quarter of the
   * in-memory limit (`scratch.held`) or less.
   */
  private partitionByItem(): readonly StoredNumbers[] {
    const maxPartSize = this.scratch.held / 4;
    let count = 1;
    while (count * maxPartSize < this.length && count < 256) count *= 2;
    const parts = Array.from(
      { length: count },
      () => new StoredNumbers(this.scratch, columnCount, { longestPage: 256, pagesAtHand: 1 }),
    );
    const partsByItemNumber: number[] = [];
    for (let index = 0; index < this.length; index += 1) {
      const itemNumber = this.rows.at(index, column.what);
      const part = (partsByItemNumber[itemNumber] ??= getBucketIndex(
        getRegionlessItemName(this.format.getItem(itemNumber)),
        count,
      ));
      parts[part]!.push(this.rows.row(index));
    }
    return parts;
  }
}
