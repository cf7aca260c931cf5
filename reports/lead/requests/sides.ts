/** Finds the sides of a case's network partitions, and their facts. */

import type { NetworkSide } from "../../../properties/results/client-impact.ts";
import type { CaseView } from "../../viewer/case-view.ts";

export const listSides = ({ recording }: CaseView): readonly NetworkSide[] =>
  recording.impact?.sides.filter(({ clients }) => clients.length > 0) ?? [];

export const getSideFacts = (view: CaseView, side: NetworkSide) =>
  view.recording.result.facts.sides?.filter(({ periods }) => !periods)[
    listSides(view).indexOf(side)
  ];
