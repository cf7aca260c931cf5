import { choice, onOff } from "../../parts/settings/setting.ts";
import { type ReadConcern, readConcerns } from "./concerns.ts";

export const readConcernSettings = {
  strongReadLevel: choice<ReadConcern>({
    default: "linearizable",
    words: readConcerns,
    meaning: "Read concern used for reads that only request strong consistency.",
    source: "manual, read concern linearizable",
  }),
  eventualReadLevel: choice<ReadConcern>({
    default: "local",
    words: readConcerns,
    meaning: "Read concern used for reads that only request eventual consistency.",
    source: "manual, default read and write concerns",
  }),
  readsAwaitCommitPoint: onOff({
    default: true,
    meaning: "Whether majority reads wait until a restarted member has learned the commit point.",
    source: "read_committed_no_snapshots.js; off when a run of 0.4.0 or earlier is replayed",
  }),
} as const;
