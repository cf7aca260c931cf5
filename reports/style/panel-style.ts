/** The style sheet for the case switcher and the collapsed panels. */

export const panelStyle = `
#details{margin-top:36px}
.switcher{position:sticky;top:0;z-index:3;display:flex;gap:16px;align-items:center;height:52px;background:var(--paper);border-bottom:2px solid var(--ink)}
.switcher label{display:flex;gap:8px;align-items:center;min-width:0;font-size:13px;color:var(--soft);white-space:nowrap}
.switcher select{min-width:0;width:100%;padding:7px 10px;font:600 14px var(--sans);color:var(--ink);background:var(--raised);border:1px solid var(--faint);border-radius:4px;text-overflow:ellipsis;cursor:pointer}
.switcher button{margin-left:auto;flex:none}
.case-heading{margin:16px 0 10px;display:flex;flex-wrap:wrap;gap:2px 16px;align-items:baseline;overflow-wrap:anywhere}.case-heading h2{font-size:17px}.case-heading .badge{flex:initial;white-space:normal}.case-summary{margin-top:2px;overflow-wrap:anywhere}.warning{margin-top:6px;overflow-wrap:anywhere}
.panel{border-bottom:1px solid var(--hair)}.panel[open]{padding-bottom:28px}.case>.panel:first-of-type:not(:first-child){border-top:1px solid var(--hair)}
.panel>summary{display:grid;grid-template-columns:14px 196px 1fr;gap:0 8px;align-items:baseline;padding:9px 0;list-style:none;font-size:14px;overflow-wrap:anywhere}
.panel>summary::-webkit-details-marker{display:none}.panel>summary:hover{background:var(--raised)}
.panel>summary::before{content:"";width:7px;height:7px;margin-left:2px;border:solid var(--soft);border-width:0 2px 2px 0;transform:translateY(-1px) rotate(-45deg)}.panel[open]>summary::before{transform:translateY(-3px) rotate(45deg)}
.panel>summary h2{font-size:15px;color:var(--ink)}.panel>summary+*{margin-top:8px}
.run-panels{margin-top:24px}.run-panels>.eyebrow{margin:0;padding-bottom:6px;border-bottom:1px solid var(--hair)}
#why{margin-top:24px;padding-inline:16px;border:0;border-left:5px solid var(--failed);border-radius:3px;box-shadow:0 0 0 1px var(--failed-soft)}#why>summary{padding:12px 0;color:var(--ink)}
#run{margin-top:36px}#run h2{font-size:17px;margin-bottom:8px}#run .source{margin-top:10px;overflow-wrap:anywhere}#run+footer,.case+footer{margin-top:28px}
@media (max-width:900px){.panel>summary{grid-template-columns:14px 1fr}.panel>summary span{grid-column:2}.switcher{gap:10px}.switcher:has(label:not([hidden])) h2{position:absolute;clip-path:inset(50%)}}
@media print{.switcher{position:static}.switcher label,.panel:not([open]),#details:not(:has(.panel[open])),#run,footer{display:none}}
`;
