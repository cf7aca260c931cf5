import type { Screen } from "./io.ts";

export const redrawMs = 100;

const erase = "\r\u001b[K";

const states = { empty: 0, drawn: 1, justPrinted: 2, hasOutput: 3, locked: 4 };

/** The last line of a terminal, which one thread draws on while another prints. */
export class ProgressLine {
  readonly state: Int32Array;
  private readonly screen: Screen;

  constructor(screen: Screen, state: Int32Array = new Int32Array(new SharedArrayBuffer(4))) {
    this.screen = screen;
    this.state = state;
  }

  draw(text: string): void {
    this.update((state) => {
      if (state === states.hasOutput) return state;
      // A program that reads the pipe, such as tee, needs a moment to print the output.
      if (state === states.justPrinted) return states.empty;
      this.screen.write(erase + text);
      return states.drawn;
    });
  }

  /** Erases the progress for other output. It reappears only after a complete line. */
  print(write: () => void, endsLine: boolean): void {
    this.update((state) => {
      if (state === states.drawn) this.screen.write(erase);
      write();
      return endsLine ? states.justPrinted : states.hasOutput;
    });
  }

  private update(change: (state: number) => number): void {
    const lock = () => Atomics.exchange(this.state, 0, states.locked);
    let state = lock();
    for (; state === states.locked; state = lock()) Atomics.wait(this.state, 0, states.locked);
    try {
      state = change(state);
    } finally {
      Atomics.store(this.state, 0, state);
      Atomics.notify(this.state, 0);
    }
  }
}
