/** The column layout of a row, which is one encoded state of the search. */

/**
 * A row holds five global columns, then four columns per player (searched role), then one column
 * per link. The global columns are the time, the remaining budgets of crashes, message losses and
 * timer firings, and the environment's state (`memory`).
 */
export class Layout {
  static readonly now = 0;
  static readonly crashes = 1;
  static readonly losses = 2;
  static readonly firings = 3;
  static readonly memory = 4;
  readonly players: number;
  readonly width: number;

  constructor(players: number) {
    this.players = players;
    this.width = 5 + 4 * players + players * players;
  }

  state(player: number): number {
    return 5 + 4 * player;
  }

  timers(player: number): number {
    return 6 + 4 * player;
  }

  disk(player: number): number {
    return 7 + 4 * player;
  }

  /** The column of the player's unflushed writes. */
  writes(player: number): number {
    return 8 + 4 * player;
  }

  /** The column of the link's in-flight messages. */
  link(from: number, to: number): number {
    return 5 + 4 * this.players + from * this.players + to;
  }
}
