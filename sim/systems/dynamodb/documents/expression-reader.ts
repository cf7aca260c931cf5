/**
 * The parsing logic shared by all expressions: tokens, document paths, and the order in which the
 * API reports errors. A syntax error or redundant parentheses stop parsing immediately. Other
 * problems are collected, and one of them is reported after the whole text has been parsed.
 */

import { utf8Length } from "../../../parts/items/utf8.ts";
import type { AttributeValue } from "./document.ts";
import type { Path } from "./expression.ts";
import { isReserved } from "./reserved-words.ts";
import {
  resolveNamePlaceholder,
  resolveValuePlaceholder,
  type Substitutions,
} from "./substitutions.ts";
import { type TokenKind, Tokens } from "./tokens.ts";
import { ValidationError } from "./validation-error.ts";

const maxExpressionBytes = 4096;
const maxPathDepth = 32;
const maxOperators = 300;
const maxListIndex = 2_147_483_647;

/** Stands in for a value that the request does not define, after the error is recorded. */
const placeholderValue: AttributeValue = { NULL: true };

/**
 * A deferred validation error. `kind` determines its priority ("word" is a reserved word or an
 * out-of-range list index), and `action` is the number of the update action that contains it.
 */
export interface Problem {
  readonly kind: "word" | "function" | "section" | "path" | "operand";
  readonly message: string;
  readonly action: number;
}

export class ExpressionReader {
  /** The request parameter's name, such as "FilterExpression". */
  readonly parameter: string;
  /** The request's expression attribute names and values. */
  readonly substitutions: Substitutions;
  readonly tokens: Tokens;
  /** True if the last term parsed was enclosed in its own parentheses. */
  inParentheses = false;
  /** The deferred errors, in the order found. */
  readonly problems: Problem[] = [];
  /** The number of the update action being parsed. */
  action = 0;
  private operators = 0;
  private depth = 0;

  constructor(parameter: string, text: string, substitutions: Substitutions) {
    this.parameter = parameter;
    this.substitutions = substitutions;
    if (text === "") this.refuse("The expression can not be empty;");
    // A UTF-16 code unit takes at most 3 bytes in UTF-8, so short text needs no exact count.
    const size = text.length * 3 > maxExpressionBytes ? utf8Length(text) : text.length;
    if (size > maxExpressionBytes) {
      // The API includes the size in the message only for conditions.
      const sizeSuffix = /Update|Projection/.test(parameter) ? "" : ` expression size: ${size}`;
      this.refuse(`Expression size has exceeded the maximum allowed size;${sizeSuffix}`);
    }
    this.tokens = new Tokens(text);
  }

  get next(): TokenKind {
    return this.tokens.kind;
  }

  refuse(message: string): never {
    throw new ValidationError(`Invalid ${this.parameter}: ${message}`);
  }

  /** Records an error to report after parsing, unless one with higher priority is found. */
  note(kind: Problem["kind"], message: string): void {
    this.problems.push({ kind, message, action: this.action });
  }

  /** Throws the first recorded error of these kinds, if there is one. */
  refuseFirst(...kinds: readonly Problem["kind"][]): void {
    if (this.problems.length === 0) return;
    const problem = this.problems.find(({ kind }) => kinds.includes(kind));
    if (problem !== undefined) this.refuse(problem.message);
  }

  refuseToken(): never {
    const { word } = this.tokens;
    return this.refuse(`Syntax error; token: "${word}", near: "${this.tokens.near()}"`);
  }

  /** True if the next token is of this kind. */
  sees(kind: TokenKind): boolean {
    return this.tokens.kind === kind;
  }

  /** Consumes the next token if it is of this kind, and returns whether it did. */
  took(kind: TokenKind): boolean {
    if (!this.sees(kind)) return false;
    this.tokens.take();
    return true;
  }

  expect(kind: TokenKind): void {
    if (!this.took(kind)) this.refuseToken();
  }

  /** Consumes a token of this kind and returns its text. */
  expectWord(kind: TokenKind): string {
    const { word } = this.tokens;
    this.expect(kind);
    return word;
  }

  /** Parses a parenthesized term. The next token must be the opening parenthesis. */
  group<Term>(read: () => Term): Term {
    this.expect("(");
    this.goDeeper(1);
    const term = read();
    this.expect(")");
    this.goDeeper(-1);
    if (this.inParentheses) this.refuseParentheses();
    this.inParentheses = true;
    return term;
  }

  /** Tracks the nesting depth. A depth above the operator limit implies redundant parentheses. */
  goDeeper(levels: number): void {
    this.depth += levels;
    if (this.depth > maxOperators + 1) this.refuseParentheses();
  }

  private refuseParentheses(): never {
    return this.refuse("The expression has redundant parentheses;");
  }

  countOperator(): void {
    this.operators += 1;
  }

  /** Throws if there are too many operators. Call it after all other checks. */
  refuseTooManyOperators(): void {
    if (this.operators <= maxOperators) return;
    this.refuse(`The expression contains too many operators; operator count: ${maxOperators + 1}`);
  }

  value(): AttributeValue {
    const word = this.expectWord(":value");
    const value = resolveValuePlaceholder(this.substitutions, word);
    if (value !== undefined) return value;
    this.note(
      "operand",
      `An expression attribute value used in expression is not defined; attribute value: ${word}`,
    );
    return placeholderValue;
  }

  /** Parses a document path. `first` is its first name, if that has already been consumed. */
  documentPath(first?: string): Path {
    const path: (string | number)[] = [this.attribute(first)];
    for (;;) {
      if (this.took(".")) path.push(this.attribute());
      else if (this.took("[")) {
        path.push(this.index(this.expectWord("index")));
        this.expect("]");
      } else break;
    }
    if (path.length > maxPathDepth) {
      this.note(
        "path",
        `The document path has too many nesting levels; nesting levels: ${path.length}`,
      );
    }
    return path;
  }

  private attribute(consumedName?: string): string {
    if (consumedName === undefined && this.sees("#name")) {
      const word = this.expectWord("#name");
      const name = resolveNamePlaceholder(this.substitutions, word);
      if (name === undefined) {
        this.note(
          "path",
          `An expression attribute name used in the document path is not defined; attribute name: ${word}`,
        );
      }
      return name ?? word;
    }
    const name = consumedName ?? this.expectWord("name");
    if (isReserved(name)) {
      this.note("word", `Attribute name is a reserved keyword; reserved keyword: ${name}`);
    }
    return name;
  }

  private index(digits: string): number {
    const index = Number(digits);
    if (index > maxListIndex) {
      this.note("word", `List index is not within the allowable range; index: [${digits}]`);
    }
    return index;
  }
}

/** Formats a path as in the API's error messages: [a, [1], b]. */
export const formatDocumentPath = (path: Path): string =>
  `[${path.map((step) => (typeof step === "number" ? `[${step}]` : step)).join(", ")}]`;
