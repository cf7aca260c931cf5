import { choice } from "../../parts/settings/setting.ts";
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
} as const;
