import type { Datum } from "./datum.ts";
import { FormatError, quoteExcerpt } from "./format-error.ts";

const closingBrackets: Readonly<Record<string, string>> = { "[": "]", "(": ")", "{": "}" };

const escapes: Readonly<Record<string, string>> = {
  ...{ n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" },
  ...{ '"': '"', "\\": "\\", "/": "/" },
};

const namedCharacters: Readonly<Record<string, string>> = {
  ...{ newline: "\n", space: " ", tab: "\t", return: "\r" },
  ...{ backspace: "\b", formfeed: "\f" },
};

/** True for a character that ends a name or a number. */
const isBoundary = (character: string): boolean =>
  character === "" || isBlank(character) || '[](){}";'.includes(character);

/** Commas are whitespace in EDN, and treating them as whitespace also works for JSON. */
const isBlank = (character: string): boolean =>
  character === " " ||
  character === "\n" ||
  character === "," ||
  character === "\r" ||
  character === "\t" ||
  character === "\ufeff";

/**
 * Parses EDN (github.com/edn-format/edn) and JSON, one datum at a time. A colon between a map key
 * and its value is skipped. Tags are ignored, and the tagged value is kept.
 */
export class DatumReader {
  private readonly text: string;
  /** The offset of the next character to read. */
  private offset = 0;
  private linesCountedTo = 0;
  private line = 1;
  /** The number of open lists and maps. */
  private depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** Returns the 1-based line number of the current position, which must never move backward. */
  lineHere(): number {
    for (; this.linesCountedTo < this.offset; this.linesCountedTo += 1) {
      if (this.text.charCodeAt(this.linesCountedTo) === 10) this.line += 1;
    }
    return this.line;
  }

  /** Returns the next significant character, or "" at the end of the text. */
  peek(): string {
    for (;;) {
      const character = this.text.charAt(this.offset);
      if (isBlank(character)) this.offset += 1;
      else if (character === ";") this.skipLine();
      else if (character === "#" && this.text.charAt(this.offset + 1) === "_") this.discard();
      else return character;
    }
  }

  /** Advances past the character that `peek` returned. */
  step(): void {
    this.offset += 1;
  }

  read(): Datum {
    const character = this.peek();
    switch (character) {
      case "":
        throw this.error("the file ends in the middle of a value");
      case "[":
      case "(":
        return this.readList(character);
      case "{":
        return this.readMap();
      case '"':
        return this.readString();
      case "#":
        return this.readTagged();
      case "\\":
        return this.readCharacter();
      case ":":
        this.step();
        return this.readWord();
      default:
        return this.parseAtom(this.readWord());
    }
  }

  /** Creates an error at the current line for the caller to throw. */
  error(message: string): FormatError {
    return new FormatError(this.lineHere(), message);
  }

  private readList(open: string): readonly Datum[] {
    const close = closingBrackets[open]!;
    const items: Datum[] = [];
    this.enter();
    while (!this.isClosedBy(close)) items.push(this.read());
    return items;
  }

  private readMap(): Datum {
    const entries = new Map<Datum, Datum>();
    this.enter();
    while (!this.isClosedBy("}")) {
      const isString = this.peek() === '"';
      const name = this.read();
      if (isString) this.skipJsonColon();
      if (this.peek() === "}") throw this.error("a map has a key without a value");
      entries.set(name, this.read());
    }
    return entries;
  }

  /**
   * Skips a JSON colon, which directly follows the key or is followed by whitespace. The colon of
   * an EDN keyword does neither.
   */
  private skipJsonColon(): void {
    const isAdjacent = this.text.charAt(this.offset) === ":";
    if (this.peek() !== ":") return;
    if (isAdjacent || isBoundary(this.text.charAt(this.offset + 1))) this.step();
  }

  private enter(): void {
    this.step();
    this.depth += 1;
    if (this.depth > 200) throw this.error("values are nested more than 200 levels deep");
  }

  private isClosedBy(close: string): boolean {
    const next = this.peek();
    if (next === close) {
      this.step();
      this.depth -= 1;
      return true;
    }
    if (next === "") throw this.error(`unexpected end of file: expected "${close}"`);
    if ("])}".includes(next)) throw this.error(`found "${next}", expected "${close}"`);
    return false;
  }

  private readString(): string {
    const from = this.offset + 1;
    let end = from;
    while (this.text[end] !== '"' && this.text[end] !== "\\") {
      if (end >= this.text.length) throw this.error("the file ends in the middle of a string");
      end += 1;
    }
    this.offset = end;
    let text = this.text.slice(from, end);
    while (this.text[this.offset] !== '"') text += this.readStringCharacter();
    this.step();
    return text;
  }

  private readStringCharacter(): string {
    const character = this.text.charAt(this.offset);
    if (character === "") throw this.error("the file ends in the middle of a string");
    this.step();
    if (character !== "\\") return character;
    const letter = this.text.charAt(this.offset);
    this.step();
    if (letter !== "u") {
      const unescaped = escapes[letter];
      if (unescaped === undefined)
        throw this.error(`a string contains the unknown escape "\\${letter}"`);
      return unescaped;
    }
    const digits = this.text.slice(this.offset, this.offset + 4);
    if (!/^[0-9a-fA-F]{4}$/.test(digits))
      throw this.error("a string contains \\u without four hexadecimal digits");
    this.offset += 4;
    return String.fromCharCode(Number.parseInt(digits, 16));
  }

  /** Reads a set (`#{…}`) or a tagged value (`#tag value`), dropping the tag. */
  private readTagged(): Datum {
    this.step();
    if (this.text.charAt(this.offset) === "{") return this.readList("{");
    this.readWord();
    return this.read();
  }

  private readCharacter(): string {
    this.step();
    const first = this.text.charAt(this.offset);
    this.step();
    if (first === "") throw this.error("the file ends in the middle of a value");
    const name = isBoundary(this.text.charAt(this.offset)) ? first : first + this.readWord();
    return namedCharacters[name] ?? name;
  }

  private readWord(): string {
    const from = this.offset;
    while (!isBoundary(this.text.charAt(this.offset))) this.offset += 1;
    if (this.offset > from) return this.text.slice(from, this.offset);
    throw this.error(`found ${quoteExcerpt(this.text.charAt(from))}, expected a value`);
  }

  /** Parses a number, nil, true, false or a symbol. A symbol is treated like a keyword. */
  private parseAtom(word: string): Datum {
    if (word === "nil" || word === "null") return null;
    if (word === "true") return true;
    if (word === "false") return false;
    if (!/^[-+]?\d/.test(word)) return word;
    const number = Number(word.replace(/[NM]$/, ""));
    if (Number.isNaN(number)) throw this.error(`found ${quoteExcerpt(word)}, expected a number`);
    const isExact = Number.isSafeInteger(number) || !Number.isInteger(number);
    return isExact ? number : word;
  }

  private skipLine(): void {
    const end = this.text.indexOf("\n", this.offset);
    this.offset = end < 0 ? this.text.length : end;
  }

  /** Skips the datum that follows `#_`. */
  private discard(): void {
    this.offset += 2;
    this.read();
  }
}
