/** The style sheet of the site's own pages. It extends `style/page-style.ts`. */

const shared = `
html{scroll-padding-top:20px}main{padding-bottom:0;min-height:calc(100vh - 180px)}
.page-head{margin:16px 0 8px}.page-head h1{font-size:32px;letter-spacing:-.02em}.page-head .lede{margin-top:8px;font-size:17px;max-width:48em}
.lede code{white-space:nowrap}.command{margin:0;padding:10px 14px;font:13px/1.6 var(--mono);white-space:pre-wrap;overflow-wrap:anywhere;background:var(--raised);border:1px solid var(--hair);border-radius:6px}
.command::before{content:"$ ";color:var(--soft)}.command code{font-size:1em;user-select:all}.command span{display:inline-block}
.actions{display:flex;flex-wrap:wrap;gap:10px;align-items:center}.actions .button{font-size:14px;border-radius:6px;white-space:nowrap}
.actions .primary{background:var(--ink);border-color:var(--ink);color:var(--paper)}
.cards{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(320px,100%),1fr));gap:16px;margin:20px 0 0;padding:0;list-style:none}
.card{display:flex;flex-direction:column;gap:10px;min-width:0;padding:20px;border:1px solid var(--hair);border-radius:8px}.card h3{font-size:17px}.card>p{color:var(--soft)}
.chips{display:flex;flex-wrap:wrap;gap:8px;margin:20px 0 0;padding:0;list-style:none;font-size:13px}
.chips a{display:block;padding:5px 12px;color:var(--ink);text-decoration:none;border:1px solid var(--hair);border-radius:16px}.chips a:hover{border-color:var(--faint)}.chips span{margin-left:4px;color:var(--soft)}
.search-form{display:flex;gap:8px;max-width:680px;margin-top:20px}.search-form button{font-size:14px;padding:0 18px;border-radius:6px}
.search-form input{flex:1;min-width:0;padding:10px 14px;font:16px var(--sans);color:var(--ink);background:var(--paper);border:1px solid var(--faint);border-radius:6px}.search-form input::placeholder{color:var(--soft)}
.site-footer{margin-top:72px;padding-bottom:32px}
`;

const front = `
.hero{display:grid;grid-template-columns:minmax(0,1fr) 290px;gap:16px 56px;align-items:center;margin:4px 0 22px}
.hero h1{font-size:38px;line-height:1.15;font-weight:700;letter-spacing:-.028em}.hero .lede{margin-top:10px;font-size:16px;line-height:1.5}
.hero .actions{flex-direction:column;align-items:stretch;text-align:center}.hero .actions .button{padding:10px 14px}
.showcase{padding-top:18px;border-top:1px solid var(--hair)}.showcase .run-answer{margin-top:16px}.showcase>section,.stop .picture>section{margin-top:0}
.front>section{margin-top:72px}.front>section>h2{font-size:26px;letter-spacing:-.016em}.front>section>.lede{margin:6px 0 20px;font-size:16px}.lede b{color:var(--ink)}
.reproduce{display:flex;flex-wrap:wrap;gap:10px 20px;align-items:center;margin-top:16px}.reproduce a{font-weight:600;font-size:14px}
.run-answer .under{font-size:13px}.run-answer{margin:0 0 14px;padding:10px 16px;background:var(--raised);border-radius:6px}
.start .command{margin-top:auto;min-height:calc(3.2em + 22px)}.start .card>.links{display:flex;flex-direction:column;gap:4px;font-size:14px;font-weight:600}
`;

const lists = `
.group{margin-top:44px}.group h2{padding-bottom:10px;border-bottom:2px solid var(--ink)}
.rows{margin:0;padding:0;list-style:none;font-size:14px;line-height:1.5}
.row{display:grid;gap:6px 28px;padding:14px 0;border-bottom:1px solid var(--hair)}.row>*{min-width:0;overflow-wrap:anywhere}.row:target{background:var(--ok-tint);box-shadow:0 0 0 8px var(--ok-tint)}
.row .badge{align-items:baseline;white-space:normal;font-size:13px}.row .badge>span{flex:none;width:12px}.row .badge+.under{margin:0 0 0 20px}.row .under{margin-top:2px}.row .under code{font-size:12px}.row .question{font-weight:600;color:var(--ink);text-decoration-color:var(--faint)}.row .question:hover{color:var(--ok)}
.scenario-row{grid-template-columns:5fr 230px 6fr}.bug-row{grid-template-columns:3fr 6fr 3fr}.claim-row{grid-template-columns:4fr 8fr}
.claim-row .rows .row{grid-template-columns:230px 1fr;padding:0;border:0}.claim-row .rows .row+.row{margin-top:14px}.claim-id{margin-right:6px;font-family:var(--mono);color:var(--soft)}
.column-names{padding:8px 0;font-size:12px;font-weight:600;color:var(--soft)}
#matches{max-width:800px;margin:8px 0 0;padding:0;list-style:none}#matches li{padding:14px 0;border-top:1px solid var(--hair);overflow-wrap:anywhere}#matches a{font-size:17px;font-weight:600;text-decoration:none}#matches a:hover,#matches a:focus{text-decoration:underline}
#matches p{margin-top:2px;font-size:14px}#matches .under{font-size:13px}mark{color:var(--ink);background:var(--unknown-soft);border-radius:2px}#found{margin-top:16px;min-height:1.6em;color:var(--soft);overflow-wrap:anywhere}
`;

const tour = `
.stop-list a{height:100%;gap:2px;padding:12px 16px;color:var(--ink);text-decoration:none}.stop-list a:hover{border-color:var(--faint)}.stop-list{gap:10px}.stop-list span{font-size:13px;color:var(--soft)}
.stop{margin-top:56px;padding-top:18px;border-top:2px solid var(--ink);scroll-margin-top:-22px}
.stop>header{display:flex;flex-wrap:wrap;gap:10px 24px;justify-content:space-between;align-items:center}.stop>header h2{font-size:26px;letter-spacing:-.016em}.stop>header .eyebrow{margin:0}
.lesson{display:grid;grid-template-columns:repeat(3,1fr);gap:12px 32px;margin:14px 0 20px;font-size:14.5px;line-height:1.5}.lesson b{display:block}
`;

const docs = `
.docs{display:grid;grid-template-columns:minmax(0,820px) minmax(180px,1fr);gap:0 56px;align-items:start}
.docs img{max-width:100%}.docs article{overflow-wrap:break-word}.docs h1{margin:16px 0;font-size:32px;letter-spacing:-.02em}.docs h2{margin:40px 0 8px}.docs h3{margin:24px 0 8px}.docs p{margin:12px 0}.docs li{margin:4px 0}
.docs pre{padding:14px 18px;font-size:13px;line-height:1.45;background:var(--raised);border-radius:6px}.docs pre code{font-size:1em}.docs div.wide{margin:16px 0}.docs table{font-size:14px}.docs th::first-letter{text-transform:uppercase}
.contents{position:sticky;top:20px;max-height:calc(100vh - 40px);margin-top:24px;overflow-y:auto;font-size:13px}.contents ul{margin:0;padding:0;list-style:none;border-left:1px solid var(--hair)}.contents li{margin:0}
.contents li a{display:block;padding:4px 0 4px 14px;color:var(--soft);text-decoration:none;overflow-wrap:anywhere}.contents li a:hover{color:var(--ink)}
`;

const narrow = `
@media (max-width:900px){.hero,.row,.claim-row .rows .row,.lesson,.docs{grid-template-columns:minmax(0,1fr)}.column-names,.contents,.chips span{display:none}
.hero h1{font-size:30px}.hero .actions{flex-direction:row}.page-head h1,.docs h1{font-size:26px}.front>section>h2,.stop>header h2{font-size:22px}.start .command{min-height:0}}
`;

export const siteStyle = shared + front + lists + tour + docs + narrow;
