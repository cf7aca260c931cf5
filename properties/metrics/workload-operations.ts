import { defineSelection } from "../history-analysis/history-index.ts";

/** Omits preloaded items, TTL deletes and the checker's final reads. */
export const listWorkloadOperations = defineSelection(({ phase }) => phase === "load");
