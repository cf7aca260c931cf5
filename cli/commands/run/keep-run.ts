import type { RunOutput } from "../../../scenarios/engine/run.ts";
import type { Io } from "../../io.ts";
import { artefactsOf } from "../../run-store/artifacts.ts";
import type { RunFile } from "../../run-store/run-file.ts";
import { linkLatest, writeFolder } from "../../run-store/store.ts";
import { readVersion } from "../../version.ts";
import { renewList } from "../stored/keep-list.ts";
import type { RunRequest } from "./run-request.ts";

/** Writes a recorded run's folder, and points `latest` to it where nobody named another. */
export function keepRun(io: Io, folder: string, request: RunRequest, output: RunOutput): void {
  const { asked, flags } = request;
  const { recording, traces } = output;
  const { configHash, fingerprint, cases } = recording.result;
  const { number, commit } = readVersion();
  const run: RunFile = {
    tool: "quorate",
    version: number,
    ...(commit === undefined ? {} : { commit }),
    ...asked,
    configHash,
    fingerprint,
    cases: cases.map(({ name, fingerprint: mark, events }, index) => ({
      name,
      fingerprint: mark,
      events,
      parts: output.fingerprints[index]!.parts,
    })),
  };
  writeFolder(io, folder, artefactsOf(recording, traces, run, flags.traceAll === true));
  if (flags.out !== undefined) return;
  linkLatest(folder);
  renewList(io);
}
