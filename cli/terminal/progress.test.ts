import test from "ava";
import { memoryIo } from "../memory-io.test-helper.ts";
import { createProgress } from "./progress.ts";

const ticking = (step: number): (() => Date) => {
  let time = 0;
  return () => {
    time += step;
    return new Date(time);
  };
};

test("a progress line overwrites itself and is erased at the end", (t) => {
  const io = memoryIo({ directory: "/", terminal: true, now: ticking(150) });
  const progress = createProgress(io, true);
  progress.show(() => "one");
  progress.show(() => "two\u001b[2J");
  progress.done();
  t.is(io.written.err, "\r\u001b[Kone\r\u001b[Ktwo[2J\r\u001b[K");
  t.is(io.written.out, "");
});

test("a progress line is redrawn at most ten times per second", (t) => {
  const io = memoryIo({ directory: "/", terminal: true, now: ticking(30) });
  const progress = createProgress(io, true);
  let asked = 0;
  for (let call = 0; call < 10; call += 1) {
    progress.show(() => {
      asked += 1;
      return "working";
    });
  }
  t.is(asked, 2);
});

test("no progress is written to a pipe or when it is disabled", (t) => {
  const pipe = memoryIo({ directory: "/", now: ticking(500) });
  const unwanted = memoryIo({ directory: "/", terminal: true, now: ticking(500) });
  for (const progress of [createProgress(pipe, true), createProgress(unwanted, false)]) {
    progress.show(() => "half");
    progress.done();
  }
  t.is(pipe.written.err + unwanted.written.err, "");
});
