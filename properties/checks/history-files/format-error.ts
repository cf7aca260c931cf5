export class FormatError extends Error {
  /** The line number, starting at 1. */
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.name = "FormatError";
    this.line = line;
  }
}

/** Quotes and truncates file content for use in an error message. */
export const quoteExcerpt = (text: string): string =>
  JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text);
