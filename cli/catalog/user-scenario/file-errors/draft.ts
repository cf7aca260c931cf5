import type { Path } from "../../../../scenarios/scenario-file/document.ts";

/** An editable copy of a file's value. It keeps its position in the file when it is moved. */
export class Draft {
  key: string;
  parent: Draft | undefined;
  children: Draft[];
  readonly source: Path;
  /** A part of the value has been removed, so an error about the whole may be a consequence. */
  isIncomplete = false;
  private readonly original: unknown;

  constructor(value: unknown, source: Path = [], parent?: Draft) {
    this.key = String(source.at(-1));
    this.parent = parent;
    this.source = source;
    this.original = value;
    this.children = Object.entries(typeof value === "object" ? (value ?? {}) : {}).map(
      ([key, child]) => new Draft(child, [...source, key], this),
    );
  }

  get value(): unknown {
    const { original, children } = this;
    if (typeof original !== "object" || original === null) return original;
    if (Array.isArray(original)) return children.map(({ value }) => value);
    return Object.fromEntries(children.map(({ key, value }) => [key, value]));
  }

  /** The values from the top-level key down to this one. */
  get lineage(): readonly Draft[] {
    return this.parent ? [...this.parent.lineage, this] : [];
  }

  get(step: Path[number]): Draft | undefined {
    return Array.isArray(this.original)
      ? this.children[Number(step)]
      : this.children.find(({ key }) => key === step);
  }

  /** Returns the value at the path, or its nearest ancestor that exists. */
  find([step, ...rest]: Path): Draft {
    return step === undefined ? this : (this.get(step)?.find(rest) ?? this);
  }

  add(key: string, child: Draft): Draft {
    child.detach();
    this.children.push(Object.assign(child, { key, parent: this }));
    return child;
  }

  detach(): void {
    if (this.parent) this.parent.children = this.parent.children.filter((each) => each !== this);
  }
}
