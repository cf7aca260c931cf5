/**
 * The vocabulary of hints and of the scenario search. The terms of a line mean the same, and a hint
 * suggests the first one that is valid in its place.
 */

/** Subjects of scenarios. The terms after "|" are only related, so they are never suggested. */
const subjects = `indexes,gsi,global-secondary-indexes,global-secondary-index,secondary-index,global-index
lsi,local-index,local-secondary-index
hot-partition,hot-key,hot-item,hot-spot|skewed
leader-election,step-down,failover|leader-failure,leader-crash
consensus|paxos,multi-paxos,raft,leader-election
eventual-reads,stale,staleness,stale-read|eventual,replica-lag,gsi-lag
consistency|consistent,linearizable,stale,strong-read
zones,availability-zone,az,rack
network-partition,split-brain,netsplit,partition-tolerance
cp-vs-ap,cap,cap-theorem,pacelc|network-partition,latency-or-consistency
wcu,write-capacity,write-capacity-unit,write-unit|provisioned-capacity
rcu,read-capacity,read-capacity-unit,read-unit|provisioned-capacity,read-cost
ttl,time-to-live,expiry|expir
bill,billing,plan,cost,price,pricing
replica-lag,replication-lag|lag
throttl|rate-limit,partition-limit,provisioned-throughput-exceeded,request-limit-exceeded
idempoten|retried,twice,token
regions,multi-region,global-table
stream,cdc,change-data-capture|lambda,consumer
fan-out,pub-sub|broadcast,event-bus
sns,simple-notification-service
kafka,msk
latency|slow
predictab|latency-flat,keeps-latency,noisy-neighbor
deploy|rolling,upgrade
outage|incident
zone-outage|az-failure,zone-failure,losing-a-zone
hinted-handoff|hint
gc-pause|garbage-collection,stop-the-world,paused
anti-entropy|merkle,repair
zombie|tombstone,resurrect
transaction,acid
relational|rdbms,postgres,postgresql,mysql,patroni,standby
lost-update|optimistic-locking,conditional
strong-read|strongly-consistent,strong-consistency,linearizab
write-amplification|index-units
conflict-resolution|last-write-wins,last-writer-wins,lww,sibling,vector-clock,shopping-cart
multi-tenan|tenant,tenancy,noisy-neighbor
composite-key|compound-key,sort-key,key-design
symmetr|leaderless,peer-to-peer
thundering-herd|retry-storm,stampede,load-spike
aggregat|materialized-view`;

/** Names of settings, keys, flags, faults and commands, which are too common to search for. */
const inputNames = `replicationFactor,N,rf,replicas,copies
regions,replicas
readQuorumSize,R,readQuorum
writeQuorumSize,writeQuorum,W
consistency,reads,level,readConcern
consistency,writeLevel,writeConcern
partitionKey,hashKey,key
sortKey,rangeKey
systems,database,db
dataCenters,dc
nodes,machines,members,servers
roundTrip,rtt,latency,distance
duration,length,for,time
at,time,when,start
question,label,name,title,description
faults,timeline,failures,nemesis,chaos
expect,expectations,assert,assertions
violated,breaks
workload,load,traffic
settings,set,config
rate,rps,qps,tps,throughput
writes,writeRatio,readRatio
itemBytes,itemSize,size
out,output
jobs,threads,parallel
seeds,runs,iterations
slow-link,latency,delay
packet-loss,loss,drop
heal,recover,resume
restart,start,reboot,stop
connection-reset,reset
pause,freeze
clock-offset,clock-skew
compare,diff
run,simulate,report
new,init,create
list,search,scenarios
watch,reload`;

/** Ignores case, separators and a plural "s". */
export const normalizeTerm = (term: string): string =>
  term.toLowerCase().replace(/[\s_-]|(?<=..)s$/g, "");

/** Returns the normalized terms that mean the same as the word, the preferred ones first. */
export const listSynonyms = (word: string): readonly string[] =>
  `${inputNames}\n${subjects}`
    .split("\n")
    .map((line) => line.split("|")[0]!.split(",").map(normalizeTerm))
    .filter((terms) => terms.includes(normalizeTerm(word)))
    .flat();

/** Returns the terms of the word's subjects. A long term is a stem, as "throttl" of "throttled". */
export function listRelatedTerms(word: string): readonly string[] {
  const query = normalizeTerm(word);
  const isForm = (term: string) => query === term || (term.length > 4 && query.startsWith(term));
  return subjects
    .split("\n")
    .map((line) => line.split(/[,|]/).map(normalizeTerm))
    .filter((terms) => terms.some(isForm))
    .flat();
}
