/** Words that mean the same to those who look for a scenario: who types one finds the others. */
const sameWords: readonly (readonly string[])[] = [
  ["gsi", "global index", "global secondary index", "secondary index"],
  ["lsi", "local index", "local secondary index", "index in the table's own partitions"],
  ["throttl", "refused", "limit of", "partition's limit", "than was bought", "its previous peak"],
  ["hot key", "hot partition", "hot item", "hot spot", "skewed"],
  ["failover", "fail-over", "fail over", "who takes over", "leader dies", "leaders die"],
  ["stale", "staleness", "eventually consistent", "older value", "eventual", "how far is"],
  ["consistency", "consistent", "linearizable", "stale", "strong read"],
  ["availability zone", "az", "zone goes dark", "lost zone"],
  ["partition tolerance", "network partition", "network is cut", "split brain", "cap theorem"],
  ["wcu", "write capacity unit", "write unit", "capacity bought", "what does a put cost"],
  ["rcu", "read capacity unit", "read unit", "capacity bought", "a read costs"],
  ["ttl", "time to live", "expired", "expir"],
  ["bill", "billing", "price", "pricing", "what it costs", "and at what price"],
  ["cost", "price", "bill"],
  ["replication lag", "replica behind", "how far is the last replica", "index behind", "lag"],
  ["idempoten", "sent again", "twice", "token"],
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

/** Whether a text speaks of a word, in its own spelling or another; case, "-" and spaces do not matter. */
export function speaksOf(text: string, word: string): boolean {
  const [asked, said] = [plain(word), plain(text)];
  if (said.includes(asked)) return true;
  return sameWords.some(
    (group) =>
      group.some((each) => isForm(asked, plain(each))) &&
      group.some((each) => said.includes(plain(each))),
  );
}

/** "throttling" and "throttled" are forms of "throttl"; of short words only the word itself, or its plural. */
const isForm = (asked: string, stem: string): boolean =>
  asked === stem || asked === `${stem}s` || (stem.length > 4 && asked.startsWith(stem));

const plain = (text: string): string => text.toLowerCase().replaceAll(/[\s-]+/g, "");
