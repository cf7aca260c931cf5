/**
 * The playground's own part of its page: it asks the worker, shows what comes back, and keeps what was asked
 * in the address.
 */
export const playgroundScript = String.raw`(() => {
"use strict";
const find = (id) => document.getElementById(id);
const [scenario, seed, lease, leaseText, cuts, said, place, facts] =
  ["scenario", "seed", "lease", "lease-text", "cuts", "said", "place", "facts"].map(find);
const code = JSON.parse(find("simulator").textContent);
const filmScript = JSON.parse(find("film-script").textContent);
const worker = new Worker(URL.createObjectURL(new Blob([code], { type: "text/javascript" })));
const lengths = ["250ms", "500ms", "1s", "2s", "3s", "4s", "6s", "8s"];
let cutList = [];
let chosenLease = "";

const read = () => {
  const asked = new URLSearchParams(location.hash.slice(1));
  if ([...scenario.options].some(({ value }) => value === asked.get("scenario"))) scenario.value = asked.get("scenario");
  if (/^\d{1,15}$/.test(asked.get("seed") || "")) seed.value = asked.get("seed");
  chosenLease = lengths.includes(asked.get("lease")) ? asked.get("lease") : "";
  cutList = (asked.get("cuts") || "").split(",").filter(Boolean).map((each) => {
    const [zone, from] = each.split("@");
    return { zone, from: Math.max(0, Math.round(Number(from) * 1e6)) || 0 };
  });
};
const address = () => {
  const asked = new URLSearchParams({ scenario: scenario.value, seed: seed.value });
  if (chosenLease) asked.set("lease", chosenLease);
  if (cutList.length) asked.set("cuts", cutList.map(({ zone, from }) => zone + "@" + from / 1e6).join(","));
  return "#" + asked;
};
const ask = () => {
  history.replaceState(null, "", address());
  document.body.dataset.state = "running";
  said.textContent = "Simulating …";
  worker.postMessage({
    scenario: scenario.value,
    seed: Number(seed.value),
    cuts: cutList,
    ...(chosenLease && { lease: chosenLease }),
  });
};
const showCuts = () => {
  cuts.replaceChildren(...cutList.map((cut, index) => {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = "zone " + cut.zone + " cut off at " + (cut.from / 1e6).toFixed(3) + " s ✕";
    button.title = "Take this cut away";
    button.addEventListener("click", () => {
      cutList.splice(index, 1);
      ask();
    });
    return button;
  }));
};
worker.onmessage = ({ data }) => {
  showCuts();
  if (data.error) {
    said.textContent = data.error;
    document.body.dataset.state = "refused";
    return;
  }
  said.textContent = data.verdict + ": " + data.sentence;
  facts.textContent = "fingerprint " + data.fingerprint + " · " + data.replay;
  find("question").textContent = data.question;
  find("lease-part").hidden = data.lease === undefined;
  if (data.lease !== undefined) {
    leaseText.textContent = data.lease;
    lease.value = Math.max(0, lengths.indexOf(data.lease));
  }
  // All text in it was escaped where it was made; its script does not run like this, so it is put in anew.
  place.innerHTML = data.film;
  for (const old of place.querySelectorAll("script")) old.remove();
  const script = document.createElement("script");
  script.textContent = filmScript;
  place.append(script);
  document.body.dataset.fingerprint = data.fingerprint;
  document.body.dataset.state = "done";
};
place.addEventListener("click", (event) => {
  const zone = event.target.closest("[data-zone]");
  if (!zone) return;
  const clock = [...place.querySelectorAll(".film-stage .film-clock")]
    .find((each) => getComputedStyle(each).visibility === "visible");
  cutList.push({ zone: zone.dataset.zone, from: Math.round(parseFloat(clock.textContent) * 1e6) });
  ask();
});
lease.addEventListener("input", () => { leaseText.textContent = lengths[lease.value]; });
lease.addEventListener("change", () => {
  chosenLease = lengths[lease.value];
  ask();
});
scenario.addEventListener("change", () => {
  cutList = [];
  chosenLease = "";
  ask();
});
seed.addEventListener("change", ask);
find("next").addEventListener("click", () => {
  seed.value = Number(seed.value) + 1;
  ask();
});
find("share").addEventListener("click", () => {
  const done = () => { find("share").textContent = "Copied"; };
  if (navigator.clipboard) navigator.clipboard.writeText(location.href).then(done, () => {});
});
read();
ask();
})();
`;
