/** The style sheet for the list of requests and the selected request. */

export const inspectorStyle = `
.request-filters,.request-filters>span,.request-pages{display:flex;flex-wrap:wrap;gap:8px;align-items:center;font-size:13px}.request-filters,.request-pages{margin:12px 0;max-width:none}.request-filters>span,.request-pages output{margin-right:auto}
.request-filters :is(label,select,[type=search]){padding:5px 10px;max-width:min(100%,22em);font:inherit;color:var(--ink);background:var(--paper);border:1px solid var(--faint);border-radius:4px}.request-filters label{cursor:pointer}.request-filters [type=radio]{margin:0;vertical-align:-2px}
.request-filters label:has(:checked),.request-list [aria-current=true]{background:var(--ok-tint)}.request-list tbody tr{cursor:pointer}.request-list tbody tr:hover{background:var(--raised)}.request-list td{padding-block:5px}.request-list code,.request-card,.inspector+p{overflow-wrap:anywhere}
.inspector .problem{color:var(--unknown-ink)}.inspector .lost{color:var(--failed)}.request-card{margin:16px 0;padding:14px 16px;border:1px solid var(--hair);border-radius:4px}.request-card h3{margin:0;font-size:17px}.request-card p{margin-top:6px}.request-card summary{color:var(--ink)}
.request-why{margin:12px 0 16px;padding-left:12px;border-left:3px solid var(--faint)}.request-why p:first-child{font-weight:600}
.time-shares{display:flex;gap:1px}.request-card i{display:block;height:10px;min-width:2px}.request-card li i{width:10px;flex:none}
.waterfall tr>:last-child{width:34%;vertical-align:middle}.waterfall .critical td:first-child{font-weight:600}.waterfall div{display:grid}.waterfall i{grid-area:1/1}.waterfall .under{font-weight:400}.waterfall tr:not(.critical,.problem) i{opacity:.45}
.hop{fill:none;stroke-width:1.6}.hop.dimmed{opacity:.25}.hop:hover{opacity:1;stroke-width:3}
@media (max-width:700px){.request-list tr>:is(:nth-child(2),:nth-child(3)),.waterfall tr>:nth-child(2){display:none}.request-card{padding:10px}.waterfall tr>:last-child{width:22%}}
`;
