/** The rows that one server must show, computed from its log records without the server's own storage code. */

import { countLeading } from "../../../sim/parts/collections/binary-search.ts";
import type { Change } from "../../../sim/systems/relational/rows.ts";
import type { PageView } from "../../history-analysis/rules/page-view.ts";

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
  private readonly commits: (readonly Change[])[] = [];
  private readonly views = new Map<
    string,
    { readonly view: PageView; readonly snapshot: number }
  >();

  constructor(initialRows: readonly Change[] = []) {
    for (const change of initialRows)
      this.versions.set(change.key, [{ change, sequence: 0, writer: undefined }]);
  }

  commit(changes: readonly Change[], writer?: GraphNode): void {
    this.sequence = this.commits.push(changes);
    for (const change of changes) {
      if (!this.isNoOp(change))
        this.versionsFor(change.key).push({ change, sequence: this.sequence, writer });
    }
  }

  read(key: string, snapshot = this.sequence): RowVersion {
    const versions = this.versionsFor(key);
    return versions[countLeading(versions, ({ sequence }) => sequence <= snapshot) - 1]!;
  }

  /** The versions of a row that a snapshot does not see, oldest first. */
  listNewer(key: string, snapshot: number): readonly RowVersion[] {
    const versions = this.versionsFor(key);
    return versions.slice(versions.findLastIndex(({ sequence }) => sequence <= snapshot) + 1);
  }

  /** Returns the named view after moving it to a snapshot. */
  getView(name: string, snapshot: number, createView: () => PageView): PageView {
    const last = this.views.get(name);
    const view = last?.view ?? createView();
    const between =
      last &&
      this.commits.slice(Math.min(last.snapshot, snapshot), Math.max(last.snapshot, snapshot));
    for (const key of between?.flat().map(({ key }) => key) ?? this.versions.keys())
      view.set(key, this.read(key, snapshot).change);
    this.views.set(name, { view, snapshot });
    return view;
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
