/**
 * The color variables of the light theme. Red (failed) is lost data or a violated guarantee. Amber
 * (unknown, throttled and stale) is an outage, throttling, staleness or an undecided check. Both
 * differ from blue (ok) for color-blind readers. Ballots (leader terms) use `--b0` to `--b5`.
 */

const light = `
--paper:#fdfdfc;--raised:#f5f6f7;--ink:#1b2330;--soft:#556070;--faint:#8b95a3;--hair:#e3e6ea;--grid:#eceef1;
--ok:#2a6cbd;--ok-fill:#94b9e6;--ok-soft:#d7e6f8;--ok-tint:#eff5fc;
--unknown:#c47600;--unknown-ink:#9c5d00;--unknown-soft:#fbe3bb;--unknown-tint:#fef7ea;--throttled:#e8981c;--stale:#f2cb5e;--unserved:#7a4700;
--failed:#c22660;--failed-soft:#f8cfdf;--failed-tint:#fdf0f5;
--b0:#147a70;--b1:#7a5bb5;--b2:#757218;--b3:#9c6239;--b4:#4f7391;--b5:#437f38;
--kill:#e3bd94;--pause:#b3a1d6;--cut:#cdb078;--packet:#a9c46c;--disk:#b5a894;--clock:#82c4ae;--other:#b0b7c0;
--background:#8b95a3;--replication:#16857a;--membership:#7a5bb5;--request:#2f74c8;`;

const dark = `
--paper:#12161c;--raised:#1a2028;--ink:#e6eaf0;--soft:#a6b0bd;--faint:#7a8594;--hair:#2b333e;--grid:#222932;
--ok:#6ca8f0;--ok-fill:#3b6aa3;--ok-soft:#1f3f66;--ok-tint:#16273b;
--unknown:#eda63c;--unknown-ink:#eda63c;--unknown-soft:#5a4012;--unknown-tint:#2a2213;--throttled:#bd7c1c;--stale:#f5dc94;--unserved:#c9701c;
--failed:#f2749f;--failed-soft:#642442;--failed-tint:#321a26;
--b0:#2ca698;--b1:#9a7ed6;--b2:#a8a33e;--b3:#c48656;--b4:#6d97ba;--b5:#6bb05d;
--kill:#a8825a;--pause:#8874b8;--cut:#a38747;--packet:#83a044;--disk:#8e8270;--clock:#4f9c84;--other:#6d7682;
--background:#8b95a3;--replication:#2ca698;--membership:#9a7ed6;--request:#6ca8f0;`;

/** The CSS that selects the light or dark theme. Printing always uses the light theme. */
export const theme = `:root{color-scheme:light dark;${light}}
@media screen and (prefers-color-scheme:dark){:root{${dark}}}`;
