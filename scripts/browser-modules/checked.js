/** Replaces `sim/kernel/check-mode/checked.ts`, because the playground runs only in fast mode. */

export class Checker {
  patches() {
    return [];
  }
}
