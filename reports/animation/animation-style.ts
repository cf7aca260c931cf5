/**
 * Style sheets for animations, both embedded and standalone. The colors come from `style/theme.ts`.
 */

const groups = ["request", "replication", "membership", "background"] as const;

const ballots = ["b0", "b1", "b2", "b3", "b4", "b5"] as const;

export const animationPictureStyle = `
.film-name,.film-status,.film-word{stroke:var(--raised);stroke-width:4px;stroke-linejoin:round;paint-order:stroke}.film-box-name+.film-status{stroke:none}
.ballot{--ballot:var(--faint)}${ballots.map((name) => `.ballot.${name}{--ballot:var(--${name})}`).join("")}
.film-zone{fill:var(--raised)}.film-zone-name{font-size:13px;font-weight:600;fill:var(--soft)}
.film-legend{font-size:12px;fill:var(--soft)}.film-clock{font-size:12px;text-anchor:end;fill:var(--soft);font-variant-numeric:tabular-nums}
.film-cut{stroke:var(--cut);stroke-width:5;stroke-dasharray:14 8;fill:none}rect.film-cut{stroke-width:2.5;stroke-dasharray:7 4}
.film-log text{font-size:12px;text-anchor:middle;fill:var(--ink)}.film-log .ballot{fill:var(--paper);stroke:var(--ballot);stroke-width:1.5}.film-log path+text{letter-spacing:-.5px}.film-log .ram{stroke-dasharray:3 2}.film-log .done{fill:var(--ballot)}.film-log .done.ram{stroke:var(--ink)}.film-log .done+text{fill:var(--paper)}.film-commit{fill:var(--ink)}
.film-name{font-size:13px;font-weight:600;text-anchor:middle;fill:var(--ink)}
.film-status{font-size:12px;text-anchor:middle;fill:var(--soft)}.film-box-name{font-size:12px;font-weight:600;text-anchor:middle;fill:var(--ink)}
.film-note{fill:var(--ink)}.is-down .film-note{fill:var(--unknown-ink)}.film-lease-text{fill:var(--unknown-ink)}
.film-copy{font-size:16px;font-weight:700;text-anchor:middle;fill:var(--ink)}.film-copy.is-long{font-size:12px}.is-serving .film-copy{fill:var(--paper)}
.film-core{fill:var(--paper);stroke:var(--faint);stroke-width:2.5}
.is-serving .film-core{fill:var(--ballot);stroke:var(--ballot)}
.is-striped .film-core{stroke:var(--ballot);stroke-width:6;stroke-dasharray:9 6}
.is-electing .film-core{stroke:var(--ballot);stroke-width:4}.is-dashed .film-core{stroke:var(--ballot);stroke-width:3;stroke-dasharray:4 4}
.is-underlined .film-core,.is-recovering .film-core{stroke-dasharray:3 4}.is-paused .film-core,.is-down .film-core{fill:var(--raised);stroke-dasharray:2 5}
.film-cross,.film-lost{stroke:var(--unknown);stroke-width:5;fill:none}.film-cross{stroke-width:4}
.film-lease{fill:none;stroke:var(--unknown);stroke-width:4}
.film-between{fill:var(--paper);stroke:var(--faint)}.film-client{fill:var(--ok-soft);stroke:var(--ok)}
.film-way{fill:none;stroke:var(--tone);stroke-width:1.5;opacity:.75}.film-head,.film-message{fill:var(--tone)}
.film-word{font-size:12px;text-anchor:middle;fill:var(--ink)}.film-message,.film-arrow{--tone:var(--soft)}
${groups.map((name) => `.${name}.film-message,.${name}.film-arrow{--tone:var(--${name})}`).join("")}
`;

export const animationPageStyle = `
.film-plays .film-stage *{animation-play-state:paused!important;animation-delay:var(--film-delay)!important}.film-node{fill:transparent}
.film h2{font-size:17px;margin-bottom:6px}.film h2 .soft{font-weight:400}.film-stage{overflow-x:auto;outline-offset:-2px}.film-stage :is(text,path){pointer-events:none}
.film-stage svg{display:block;width:100%}.film-stage .film-narrow{display:none;max-width:440px;margin:auto}
.film .film-key{display:flex;justify-content:space-between;gap:0 24px;max-width:none;margin-top:4px;font-size:12px;line-height:1.35;color:var(--soft)}.film-clock{white-space:nowrap}
.film-captions{min-height:64px}.film-event,.film-events{font-size:14px;line-height:1.35;overflow-wrap:anywhere}.film-events{color:var(--soft)}
@media (max-width:760px){.film-stage .film-wide{display:none}.film-stage .film-narrow{display:block}.film-key{flex-direction:column-reverse}.film-captions{min-height:140px}}
.film .film-requests{margin-top:4px}.film-order{margin-top:12px}.film-order .film-status{text-anchor:start}
.film-asked rect{fill:var(--ok-soft);stroke:var(--ok)}.film-asked text{font:13px var(--mono)}.film-asked.is-wrong rect{fill:var(--failed-soft);stroke:var(--failed)}.film-asked.is-wrong rect{stroke-width:2.5}.film-asked.is-fail rect{stroke-width:2.5}.film-asked.is-fail rect,.film-asked.is-info rect{fill:var(--unknown-soft);stroke:var(--unknown)}
.film-between-two{stroke:var(--ink);fill:none}.film-gap{font-size:12.5px;font-weight:600;text-anchor:middle;stroke:var(--paper);stroke-width:4px;paint-order:stroke}
.film{margin-top:20px}.lead>.film{margin-top:0}.film svg{min-width:0}.film-player{display:none}.film-plays .film-player{display:block}
.film-strip{list-style:none;margin:16px 0 0;padding:0;display:grid;gap:28px}
.film-strip h3{display:flex;justify-content:space-between;margin-bottom:8px}.film-strip p{margin-top:8px;max-width:44em}.film-strip a{color:inherit;text-decoration:none}.film-strip time{font-weight:400;color:var(--soft);font-variant-numeric:tabular-nums}
.film-caption{font-size:15px;font-weight:600;line-height:1.35;margin-top:6px;overflow-wrap:anywhere}
.film-controls{display:flex;flex-wrap:wrap;gap:8px;align-items:center;margin-top:6px;font-size:13px}.film-controls button{padding:6px 12px}.film-controls select{font:inherit;padding:5px;color:var(--ink);background:var(--paper);border:1px solid var(--hair);border-radius:4px}
.film-controls .film-play{background:var(--ink);color:var(--paper);min-width:92px}.film input[type=range]{flex:1 1 160px;min-width:0;margin:0 8px;accent-color:var(--ink)}
@media screen{.film-plays .film-strip{display:flex;flex-wrap:wrap;gap:6px;margin-top:8px}.film-plays .film-strip li{flex:1 1 auto;max-width:280px}.film-plays .film-strip svg,.film-plays .film-strip p,.film-plays .film-events{display:none}
.film-plays .film-strip h3{margin:0;height:100%;font-size:12px;line-height:1.3}.film-plays .film-strip a{display:flex;flex-direction:column;width:100%;padding:6px 8px 4px;border:1px solid var(--hair);border-radius:4px}.film-plays .film-strip a:hover{border-color:var(--faint)}
.film-plays .film-strip a[aria-current]{border-color:var(--ink);box-shadow:inset 0 3px var(--ink)}}
.film-strip .is-wrong span{color:var(--failed)}
@media print{.film-plays .film-player,.film-events{display:none}.film-strip{grid-template-columns:1fr 1fr;gap:12px 20px}.film-strip li{break-inside:avoid}.film-strip :is(h3,p){margin:2px 0;font-size:11px}}
`;
