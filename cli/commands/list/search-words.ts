/**
 * Synonym groups for the scenario search. A search for one term also matches the others in its
 * group.
 */
const synonymGroups: readonly (readonly string[])[] = [
  ["gsi", "global index", "global secondary index", "secondary index"],
  ["lsi", "local index", "local secondary index", "index in the table's own partitions"],
  [
    "throttl",
    "refused",
    "limit of",
    "partition limit",
    "write limit",
    "than was bought",
    "its previous peak",
  ],
  ["hot key", "hot partition", "hot item", "hot spot", "skewed"],
  [
    "failover",
    "fail-over",
    "fail over",
    "who takes over",
    "leader dies",
    "leaders die",
    "leader failure",
  ],
  [
    "stale",
    "staleness",
    "stale read",
    "eventually consistent",
    "older value",
    "eventual",
    "replica lag",
    "gsi lag",
  ],
  ["consistency", "consistent", "linearizable", "stale", "strong read"],
  ["availability zone", "az", "zone goes dark", "lost zone"],
  ["partition tolerance", "network partition", "network is cut", "split brain", "cap theorem"],
  ["wcu", "write capacity unit", "write unit", "provisioned capacity"],
  ["rcu", "read capacity unit", "read unit", "provisioned capacity", "read costs"],
  ["ttl", "time to live", "expired", "expir"],
  ["bill", "billing", "price", "pricing", "what it costs", "and at what price"],
  ["cost", "price", "bill"],
  ["replication lag", "replica behind", "how far is the last replica", "index behind", "lag"],
  ["idempoten", "sent again", "is retried", "twice", "token"],
  ["on-demand", "on demand", "ondemand"],
  ["provisioned", "bought"],
  ["region", "multi-region", "global table"],
  ["stream", "cdc", "change data capture", "lambda", "consumer"],
  ["latency", "how long do", "slow"],
  ["deploy", "update", "rolling"],
  ["outage", "incident", "what can it destroy"],
  ["acid", "transaction"],
  ["lost update", "optimistic locking", "increment lost", "conditional"],
];

/** Ignores case, hyphens and spaces. */
export const containsPhrase = (text: string, phrase: string): boolean =>
  normalize(text).includes(normalize(phrase));

/** True if the text contains the word or a synonym. Ignores case, hyphens and spaces. */
export function matchesSearchWord(text: string, word: string): boolean {
  const [query, normalizedText] = [normalize(word), normalize(text)];
  if (normalizedText.includes(query)) return true;
  return synonymGroups.some(
    (group) =>
      group.some((each) => isForm(query, normalize(each))) &&
      group.some((each) => normalizedText.includes(normalize(each))),
  );
}

/**
 * True if the word is a form of the stem, as "throttling" and "throttled" are of "throttl". A short
 * stem matches only itself and its plural.
 */
const isForm = (query: string, stem: string): boolean =>
  query === stem || query === `${stem}s` || (stem.length > 4 && query.startsWith(stem));

const normalize = (text: string): string => text.toLowerCase().replaceAll(/[\s-]+/g, "");
