import { FaultError } from "../../sim/faults/fault-error.ts";
import { kindAliases } from "../../sim/faults/timeline-entry.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { hideFields } from "../../sim/parts/text/hide-fields.ts";
import { didYouMean, suggestNearest } from "../../sim/parts/text/nearest.ts";
import { InputError, isObject } from "../inputs/parsing.ts";
import { parseShare } from "../inputs/workload/quantities.ts";
import type { ParsedDocument, Path } from "./document.ts";
import { describeMissingSpace, PositionError } from "./position-error.ts";

export class EntryError extends PositionError {
  /** The value is invalid whatever the rest of the file says. */
  isStandalone = false;
  /** For an unknown key, the schema of its mapping. */
  schema: object | undefined = undefined;
  /** The key is valid, but has no effect. */
  isUnused = false;
  readonly path: Path;

  constructor(position: string, path: Path, reason: string) {
    super(position, reason);
    this.path = path;
    hideFields<EntryError>(this, "isStandalone", "schema", "isUnused", "path");
  }
}

/** Runs a reader whose errors do not depend on the rest of the file. */
export function readStandalone<Result>(read: () => Result, schema?: object): Result {
  try {
    return read();
  } catch (error) {
    throw error instanceof EntryError
      ? Object.assign(error, { isStandalone: true, schema })
      : error;
  }
}

/** A value of a scenario file together with its position. Its readers throw `InputError`. */
export class Entry {
  readonly value: unknown;
  private readonly document: ParsedDocument;
  readonly path: Path;
  private isHidden: (child: Entry) => boolean = () => false;

  constructor(document: ParsedDocument, value: unknown = document.data, path: Path = []) {
    this.document = document;
    this.value = value;
    this.path = path;
  }

  /** The nearest key above the value. */
  get key(): string {
    return this.path.findLast((step) => typeof step === "string") ?? "scenario";
  }

  /** True for a number that may have come from `seconds()`. */
  get isNumberFromCode(): boolean {
    return this.document.isFromCode === true && typeof this.value === "number";
  }

  /** True for the value of an option, which may exceed the limits of a file or cut its timeline. */
  get isOverride(): boolean {
    return this.document.isOverride?.(this.path) === true;
  }

  /** The value of this top-level key before an option switched the table to on-demand mode. */
  get beforeSwitch(): Entry | undefined {
    const { beforeSwitch } = this.document;
    return beforeSwitch && new Entry(beforeSwitch, Object(beforeSwitch.data)[this.key], this.path);
  }

  get isFromFlag(): boolean {
    return this.document.findFlag?.(this.path) !== undefined;
  }

  /** Prefixes a message with "FILE:LINE:COLUMN". */
  describe(message: string, part: "key" | "value" = "value"): string {
    return `${this.document.locate(this.path, part)}: ${message}`;
  }

  fail(message: string, part: "key" | "value" = "value"): never {
    throw new EntryError(this.document.locate(this.path, part), this.path, message);
  }

  failAsUnused(message: string): never {
    const error = new EntryError(this.document.locate(this.path, "key"), this.path, message);
    throw Object.assign(error, { isUnused: true });
  }

  /** Like `fail`, for an error that does not depend on the rest of the file. */
  reject(message: string, part?: "key" | "value", schema?: object): never {
    return readStandalone(() => this.fail(message, part), schema);
  }

  expected(what: string): never {
    if (this.value === null) return this.reject(`${this.key} is empty: expected ${what}`, "key");
    const text = typeof this.value === "number" ? String(this.value) : JSON.stringify(this.value);
    const shown = text.length > 60 ? `${text.slice(0, 60)}…` : text;
    return this.reject(`invalid ${this.key} ${shown}: expected ${what}`);
  }

  /** Call it where a mapping is expected. A block with only lines such as "rate:5/s" is a string. */
  rejectMissingSpace(): void {
    const message = this.isOverride ? undefined : describeMissingSpace(this.value);
    if (message !== undefined) this.reject(message);
  }

  /** The entries of a mapping whose keys the user chooses. */
  entries(what: string): readonly Entry[] {
    this.rejectMissingSpace();
    return isObject(this.value) ? this.children() : this.expected(what);
  }

  /** The entries of a mapping that may have only the keys that the schema lists. */
  fields<Key extends string>(schema: {
    readonly properties: Readonly<Record<Key, unknown>>;
  }): Partial<Record<Key, Entry>> {
    const keys = Object.keys(schema.properties);
    const entries = this.entries(`a mapping with keys such as ${keys.slice(0, 3).join(", ")}`);
    for (const entry of entries) {
      if (!keys.includes(entry.key))
        entry.reject(`unknown key "${entry.key}"${didYouMean(entry.key, keys)}`, "key", schema);
    }
    const fields = Object.fromEntries(entries.map((entry) => [entry.key, entry]));
    return fields as Partial<Record<Key, Entry>>;
  }

  items(what: string, max: number): readonly Entry[] {
    if (!Array.isArray(this.value)) return this.expected(what);
    if (this.value.length > max)
      this.fail(
        `${this.key} has too many entries: expected at most ${max}, got ${this.value.length}`,
      );
    return this.children();
  }

  /** The same list without some of its items. The others keep their positions. */
  without(isHidden: (item: Entry) => boolean): Entry {
    return Object.assign(new Entry(this.document, this.value, this.path), { isHidden });
  }

  /** A single string stands for a list of one. */
  oneOrMore(what: string, max: number, min = 1): readonly Entry[] {
    const items = typeof this.value === "string" ? [this] : this.items(what, max);
    return items.length >= min ? items : this.expected(what);
  }

  string(what = "text"): string {
    return typeof this.value === "string" && this.value !== "" ? this.value : this.expected(what);
  }

  /** Text for a heading. Line breaks become spaces. */
  line(): string {
    const line = this.string().replace(/\s+/g, " ").trim();
    return /^\P{Cc}+$/u.test(line) ? line : this.expected("text without control characters");
  }

  /** A string, number or boolean as the text that the command line would take. */
  text(what: string): string {
    const isScalar = ["string", "number", "boolean"].includes(typeof this.value);
    return isScalar ? String(this.value) : this.expected(what);
  }

  scalar(what: string): string | number {
    const { value } = this;
    return typeof value === "string" || typeof value === "number" ? value : this.expected(what);
  }

  oneOf<Name extends string>(names: readonly Name[], what: string): Name {
    const name = this.string(what);
    if (names.includes(name as Name)) return name as Name;
    return this.reject(`unknown ${this.key} "${name}": ${suggestNearest(name, names)}`);
  }

  boolean(): boolean {
    return typeof this.value === "boolean" ? this.value : this.expected("true or false");
  }

  number({ minimum, maximum, type }: NumberSchema): number {
    const { value } = this;
    const isInRange = typeof value === "number" && value >= minimum && value <= maximum;
    if (isInRange && (type === "number" || Number.isInteger(value))) return value || 0;
    const noun = type === "number" ? "a number" : "a whole number";
    const hint = typeof value === "string" && /^[\d.]+$/.test(value) ? ", without quotes" : "";
    return this.expected(`${noun} from ${minimum} to ${maximum}${hint}`);
  }

  duration(): Duration {
    const parsed = typeof this.value === "string" ? parseDuration(this.value) : undefined;
    return parsed ?? this.expected("a duration with a unit, such as 500ms, 30s or 2min");
  }

  /** A single duration stands for both ends. */
  durationRange(): readonly [Duration, Duration] {
    const what = "a time such as 5ms, or a range such as 0ms..5ms";
    const ends = this.string(what).split("..").map(parseDuration);
    const [min, max] = [ends[0], ends.at(-1)];
    return ends.length <= 2 && min! <= max! ? [min!, max!] : this.expected(what);
  }

  share(): number {
    const what = "a share such as 99% or 0.99";
    return parseShare(this.scalar(what)) ?? this.expected(what);
  }

  /** Runs `work`, and adds this value's position to any user-facing error. */
  attempt<Result>(work: () => Result): Result {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof RangeError || error instanceof InputError)) throw error;
      return this.failWith(error);
    }
  }

  /** Reports an error at this value. The position replaces the number of a fault. */
  failWith(error: Error, prefix = ""): never {
    if (!(error instanceof FaultError)) return this.fail(prefix + error.message);
    const kind = error.location?.kind;
    const name =
      kind && (Object.keys(Object(this.value)).find((key) => kindAliases[key] === kind) ?? kind);
    const subject = name === "heal" ? "the heal" : `the ${name ? `${name} ` : ""}fault`;
    return this.failAt(error.path, prefix + subject + error.detail);
  }

  /**
   * Fails at the nested key or text that the path leads to. A step that the file lacks is skipped,
   * because a short form such as `crash: a` omits the field's name.
   */
  failAt(path: readonly unknown[], message: string, part: "key" | "value" = "value"): never {
    if (path.length === 0) return this.fail(message, part);
    const [step, ...rest] = path;
    if (typeof step === "string") {
      const nested = this.descendants();
      [this, ...nested].find(({ value }) => value === step)?.failAt(rest, message);
      nested.find((each) => each.path.at(-1) === step)?.failAt(rest, message, "key");
    }
    return this.failAt(rest, message, part);
  }

  private children(): readonly Entry[] {
    const { value, document, path } = this;
    if (typeof value !== "object" || value === null) return [];
    const pairs = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
    return pairs
      .map(([step, child]) => new Entry(document, child ?? null, [...path, step]))
      .filter((child) => !this.isHidden(child));
  }

  private descendants(): readonly Entry[] {
    return this.children().flatMap((child) => [child, ...child.descendants()]);
  }
}

interface NumberSchema {
  readonly type: "integer" | "number";
  readonly minimum: number;
  readonly maximum: number;
}
