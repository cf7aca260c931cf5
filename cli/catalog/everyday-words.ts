import { toTerm } from "../../reports/text/search-terms.ts";

/**
 * Everyday words, and the words that the scenarios use for them. They are too loose for the hints
 * of `sim/parts/text/synonyms.ts`. A phrase has no spaces.
 */
const vocabulary =
  `down,die,dead,dying,killed,offline,broke,broken,breaks:crash fails failure outage
master,primary,main:leader primary
server,machine,host:node replica
datacenter,datacentre:zone region
old,outdated,outofdate:stale lag
behind,delay,late,catchup,caughtup,uptodate:lag committed
lose,loses,losing,loss,disappear,vanish,gone,missing:lost lose survive
popular,celebrity,busy,uneven,viral:hot skewed
rejected,refused,toomany,overload,overloaded:throttled limit
spike,surge,sudden,peak:burst jumps spike peak
expensive,cheap,pay,money,dollars:cost bill
fast,speed,performance:latency
sametime,simultaneous,parallel,race,overwrite:concurrent lostupdate
duplicate,double,repeated:once twice
lock:lock deadlock
vote,majority:quorum election
disconnected,cutoff,unreachable,networksplit:networkpartition isolated
continent,country,worldwide:globaltable region
restart,reboot,maintenance,patch:rolling
reappear,return,comeback,comesback:resurrected comeback
allornothing,atomic,halfway:transaction partially
pagination,paging,page,sorted:paginated order
event,trigger:stream
analytics,dashboard:aggregate
message:record
bad,malformed,corrupt:poison
grow,big,bigger,large,huge,scale:size split
disk,drive:disk storage
copy,copies:replica
twoleaders,twomasters,twoprimaries:splitbrain
onekey,samekey,singlekey,oneitem,onepartition:hotkey hotpartition
downtime,unavailable:downtime availability unavailable
follower,slave,backup:replica standby secondary
wrote,written,save,store,insert:write put
fetch,lookup,search,find:read query
readitback,readback,myown,justwrote:readyourwrites
customer,user,neighbour:tenant client
talk,communicate,connect,connectivity,cable:networkpartition
bulk:batch
drop,skip:lost unprocessed
hang,freeze,frozen,stuck,stall:paused block stall
flaky,intermittent,partly:gray
choose,pick,elect,takeover,promote:election choosing
undo,undone,abort:rollback canceled
wrong,incorrect,inconsistent,disagree:stale linearizable converge
rebalance,reshard,shard:migration split
throttle,quota,exceed:throttled limit
cleanup,remove,erase:delete
win,winner:lastwritewins
timestamp,clock,ntp:clock timestamp
miss,invisible,visible:stale lag
responsetime,quick,millisecond:latency
normal,typical,usual,baseline:healthy
chaos,fuzz,jepsen:randomfaults
buy,book,stock,inventory,oversell:conditional lostupdate
payment,bank,account,refund:money transfer
fix,heal,rebuild,replace,recover:healing recovery rejoin`
    .split("\n")
    .map((line) => line.split(":") as [string, string])
    .map(([everyday, used]) => ({ terms: everyday.split(",").map(toTerm), used: used.split(" ") }));

const vagueTerms = new Set(
  "after all another any before cannot data each everyone last new whole other get gets go goes going has have keep many much no not once one out same some than then two up use very while without work"
    .split(" ")
    .map(toTerm),
);

/** Such a word says little about the subject, although few scenarios contain it. */
export const isVague = (word: string): boolean => vagueTerms.has(toTerm(word));

export const listCatalogWords = (word: string): readonly string[] =>
  vocabulary.flatMap(({ terms, used }) => (terms.includes(toTerm(word)) ? used : []));
