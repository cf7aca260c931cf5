/** The search of `quorate list`, which also suggests scenarios for an unknown name. */

import MiniSearch, { type Query } from "minisearch";
import { splitWords, toTerm } from "../../reports/text/search-terms.ts";
import { claims as allClaims, claimGroups } from "../../scenarios/catalog/claims.ts";
import { topics } from "../../scenarios/engine/topics.ts";
import { listRelatedTerms } from "../../sim/parts/text/synonyms.ts";
import { isVague, listCatalogWords } from "./everyday-words.ts";
import type { ListedScenario } from "./listed-scenario.ts";

/** Scenarios that lack some of the words are listed only among this many best ones. */
const maxPartialMatches = 5;

/** Returns the matching scenarios, the best one first. */
export function searchScenarios(
  scenarios: readonly ListedScenario[],
  text: string,
): readonly ListedScenario[] {
  const index = createIndex(scenarios);
  const words = splitWords(text);
  const resultsByWord = words.flatMap((word, at) =>
    toTerm(word) === null ? [] : [index.search(toQuery(index, words, at))],
  );
  // One familiar word among many does not make a search for something else a match.
  if (resultsByWord.filter(({ length }) => length > 0).length < resultsByWord.length / 3) return [];
  const ranked = [...Map.groupBy(resultsByWord.flat(), ({ id }) => id as number)]
    .map(([id, results]) => ({
      scenario: scenarios[id]!,
      hasEveryWord: results.length === resultsByWord.length,
      // MiniSearch multiplies by the number of terms that match, which would favor synonyms.
      score:
        Math.sqrt(results.length) *
        results.reduce((sum, { score, queryTerms }) => sum + score / queryTerms.length, 0),
    }))
    .sort((one, other) => other.score - one.score);
  return ranked
    .filter(
      ({ hasEveryWord, score }, rank) =>
        hasEveryWord || (rank < maxPartialMatches && score > ranked[0]!.score / 2),
    )
    .map(({ scenario }) => scenario);
}

/** Synonyms are stored without separators, so "hot partition" is also indexed as "hotpartition". */
const joinWords = (words: readonly string[], at: number): readonly string[] =>
  [2, 3].flatMap((count) =>
    at >= 0 && at + count <= words.length ? words.slice(at, at + count).join("") : [],
  );

const wordFields = ["name", "question", "details"];

function createIndex(scenarios: readonly ListedScenario[]): MiniSearch {
  const index = new MiniSearch({
    fields: [...wordFields, "phrases", "detailPhrases"],
    tokenize(text, field) {
      const words = splitWords(text);
      return wordFields.includes(field!) ? words : words.flatMap((_, at) => joinWords(words, at));
    },
    processTerm: toTerm,
    searchOptions: {
      tokenize: splitWords,
      boost: { name: 1.2, details: 0.5, detailPhrases: 0.3 },
    },
  });
  index.addAll(
    scenarios.map(({ name, topic, question, claims, cases, caseLabels, controls = [] }, id) => {
      const headings = [
        topic === null ? "" : `${topic} ${topics[topic]}`,
        ...new Set(claims.map((claim) => claimGroups[claim[0]!])),
      ].join("\n");
      const claimTexts = claims.flatMap((claim) => [claim, allClaims[claim]]);
      const details = [
        headings,
        ...claimTexts,
        ...cases,
        ...caseLabels,
        ...controls.map(({ label }) => label),
      ].join("\n");
      return {
        id,
        name,
        question,
        details,
        phrases: `${name}\n${question}`,
        detailPhrases: details,
      };
    }),
  );
  return index;
}

/** Matches one word, the phrases that contain it, and their synonyms. */
function toQuery(index: MiniSearch, words: readonly string[], at: number): Query {
  const word = words[at]!;
  const phrases = [
    ...joinWords(words, at - 2).slice(1),
    ...joinWords(words, at - 1),
    ...joinWords(words, at),
  ];
  const ownTerms = new Set([word, ...phrases].map(toTerm));
  const synonyms = new Set(
    [word, ...phrases]
      .flatMap((each) => [...listRelatedTerms(each), ...listCatalogWords(each)])
      .filter((each) => !ownTerms.has(toTerm(each))),
  );
  return {
    queries: [
      // Only an unknown word is completed, so that "Dynamo" does not find DynamoDB.
      {
        queries: [word],
        fields: wordFields,
        prefix: index.search(word).length === 0 && word.length > 3,
        boostTerm: () => (isVague(word) ? 0.3 : 1),
      },
      { queries: phrases, boostTerm: () => 0.5 },
      // A long synonym may be a stem, such as "idempoten". The first one is the preferred term.
      ...[...synonyms].map((synonym, rank) => ({
        queries: [synonym],
        prefix: synonym.length > 5,
        boostTerm: () => (rank === 0 ? 0.8 : 0.45),
      })),
    ],
  };
}
