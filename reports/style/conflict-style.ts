/** The style sheet of the "transactions" and "versions" pictures. */

export const conflictStyle = `
.conflict{font-size:13px;line-height:1.4;margin-top:6px;max-width:820px;overflow-wrap:anywhere;--accent:var(--ok);--accent-tint:var(--ok-tint)}
.conflict.anomaly{--accent:var(--failed);--accent-tint:var(--failed-tint)}
.conflict .conclusion{margin-top:10px;padding:6px 12px;font-size:14px;background:var(--accent-tint);border-left:4px solid var(--accent)}
@media (min-width:901px){.conflict .wide{max-height:330px;overflow:auto}}
.statements{table-layout:fixed;line-height:1.35}.statements th{padding:2px 8px;font-weight:400;white-space:normal}.statements th b{color:var(--ink)}
.statements td{padding:2px 8px;border:0}.statements td+td{border-left:1px solid var(--hair)}
.statements tr>:first-child{width:84px;padding-left:0;text-align:right;font-size:12px;color:var(--soft);white-space:nowrap}
.statements .step{background:var(--raised)}.statements .involved{background:var(--accent-tint)}.statements .ended{font-weight:650}
.statements .stopped{font-weight:650;color:var(--unknown-ink);background:var(--unknown-tint)}
.conflict .mark{display:inline-block;width:16px;border-radius:8px;font-size:12px;line-height:16px;font-weight:650;text-align:center;color:var(--paper);background:var(--accent)}
.cycle{display:flex;gap:3px;margin-top:10px}.cycle>div{flex:1;min-width:0;padding-bottom:8px}
.cycle .box{flex:none;display:grid;place-items:center;width:38px;border:2px solid var(--ink);border-radius:6px}.cycle .box.stopped{border:2px dashed var(--unknown);color:var(--unknown-ink)}
.cycle .edge{position:relative;padding:2px 10px 3px;text-align:center;border-bottom:2px solid var(--accent)}.cycle .edge+.edge{margin-top:6px}.cycle .undone{border-bottom-style:dashed}.cycle .soft{font-size:12px;white-space:nowrap}
.cycle .edge::after{content:"";position:absolute;bottom:-7px;border:6px solid transparent}
.cycle .rightward::after{right:-2px;border-right:0;border-left:11px solid var(--accent)}.cycle .leftward::after{left:-2px;border-left:0;border-right:11px solid var(--accent)}
.conflict .version{width:fit-content;max-width:100%;margin:0 auto;padding:5px 10px;text-align:center;background:var(--raised);border:1px solid var(--faint);border-radius:6px}
.conflict .version.result{border:2px solid var(--accent)}.conflict .version.loser{border:1px dashed var(--accent);background:var(--accent-tint)}
.branches{display:grid;grid-template-columns:minmax(0,1fr) 32px minmax(0,1fr)}.conflict .branches .version{width:100%}
.conflict .key-name{margin-bottom:6px;text-align:center}.conflict .note-line{font-size:12px}.conflict .entry{display:inline-block;padding:0 3px}
.between{display:grid;place-items:center;font-size:20px}.between.split{font-size:12px;color:var(--unknown-ink);background:linear-gradient(var(--unknown),var(--unknown)) center/2px 100% no-repeat}.between span{writing-mode:vertical-rl;white-space:nowrap;padding:3px 0;background:var(--paper)}
.connector{display:flex;flex-direction:column;align-items:center}.connector.join{flex-direction:column-reverse}
.connector i{position:relative;height:10px;border-left:2px solid var(--faint)}.connector i+i{width:calc(50% + 16px);border:2px solid var(--faint)}
.connector.fork i+i{height:12px;border-bottom:0;border-radius:8px 8px 0 0}.connector.join i+i{border-top:0;border-radius:0 0 8px 8px}
.connector.join i:first-child{height:14px}.connector.join i:first-child::after{content:"";position:absolute;left:-7px;bottom:-1px;border:6px solid transparent;border-bottom:0;border-top:8px solid var(--faint)}
.conflict .chips,.conflict .seen{display:flex;flex-wrap:wrap;gap:3px 5px;align-items:center;justify-content:center;margin:2px 0}
.conflict .chip{padding:0 7px;font-family:var(--mono);background:var(--paper);border:1px solid var(--faint);border-radius:4px;unicode-bidi:isolate}
.conflict .chip.none{font-family:inherit;border-style:dashed}.conflict .chip.focus{font-weight:650;color:var(--paper);background:var(--accent);border-color:var(--accent)}
.conflict del.chip{color:var(--accent);border:1px dashed var(--accent)}.conflict .sibling{padding:0 5px;border:1px dashed var(--faint);border-radius:6px}
`;
