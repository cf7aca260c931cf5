/** The rows that one server must show, computed from its log records without the server's own storage code. */

import type { Change } from "../../../sim/systems/relational/rows.ts";

/** A committed serializable transaction in the dependency graph (Adya 1999). */
export interface GraphNode {
  readonly id: number;
  readonly successors: GraphNode[];
}

export interface RowVersion {
  /** Undefined before the first write to the row. */
  readonly change: Change | undefined;
  /** How many commits were visible, including this one. */
  readonly sequence: number;
  readonly writer: GraphNode | undefined;
  readers?: GraphNode[];
}

export class ReferenceRows {
  /** How many commits are visible. A snapshot is a value of this counter. */
  sequence = 0;
  private readonly versions = new Map<string, RowVersion[]>();

  constructor(initialRows: readonly Change[] = []) {
    for (const change of initialRows)
      this.versions.set(change.key, [{ change, sequence: 0, writer: undefined }]);
  }

  commit(changes: readonly Change[], writer?: GraphNode): void {
    this.sequence += 1;
    for (const change of changes) {
      if (!this.isNoOp(change))
        this.versionsFor(change.key).push({ change, sequence: this.sequence, writer });
    }
  }

  read(key: string, snapshot = this.sequence): RowVersion {
    return this.versionsFor(key).findLast(({ sequence }) => sequence <= snapshot)!;
  }

  /** The versions of a row that a snapshot does not see, oldest first. */
  listNewer(key: string, snapshot: number): readonly RowVersion[] {
    const versions = this.versionsFor(key);
    return versions.slice(versions.findLastIndex(({ sequence }) => sequence <= snapshot) + 1);
  }

  keys(): Iterable<string> {
    return this.versions.keys();
  }

  /** Adds a transaction's dependencies just before it commits. Returns the cycle that it closes, if any. */
  addDependencies(
    node: GraphNode,
    reads: ReadonlyMap<string, RowVersion>,
    changes: readonly Change[],
  ): readonly number[] | undefined {
    for (const { key } of changes.filter((each) => !this.isNoOp(each))) {
      const { writer, readers = [] } = this.read(key);
      for (const earlier of [writer, ...readers]) earlier?.successors.push(node);
    }
    for (const [key, version] of reads) {
      version.writer?.successors.push(node);
      (version.readers ??= []).push(node);
      const overwriter = this.listNewer(key, version.sequence)[0]?.writer;
      if (overwriter !== undefined) node.successors.push(overwriter);
    }
    const paths = new Map<GraphNode, readonly number[]>([[node, [node.id]]]);
    for (const [{ successors }, path] of paths) {
      if (successors.includes(node)) return path;
      for (const next of successors) if (!paths.has(next)) paths.set(next, [...path, next.id]);
    }
    return undefined;
  }

  /** Deleting a missing row conflicts with nothing, not even a gap lock. */
  private isNoOp({ key, value }: Change): boolean {
    return value === undefined && this.read(key).change?.value === undefined;
  }

  private versionsFor(key: string): RowVersion[] {
    let versions = this.versions.get(key);
    if (versions === undefined)
      this.versions.set(key, (versions = [{ change: undefined, sequence: 0, writer: undefined }]));
    return versions;
  }
}
