import { anyFootprint, illegal, type Model } from "../model.ts";

/** A call on one of several objects, which are numbered from 0. */
export interface ObjectCall<Call> {
  readonly object: number;
  readonly call: Call;
}

/** One character per object, which encodes the number of its state. */
type States = string;

/**
 * Combines several objects of one kind into a single model. Checking objects separately is equally
 * correct and much faster. This model exists for calls that touch several objects, and to measure
 * the benefit of checking separately.
 */
export function createMultiObjectModel<State, Call>(
  model: Model<State, Call>,
  count: number,
): Model<States, ObjectCall<Call>> {
  const states: State[] = [];
  const numbers = new Map<unknown, number>();
  const internState = (state: State): number => {
    const key = model.keyOf(state);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, states.length);
    return states.push(state) - 1;
  };
  // Caches transitions, so that no state is computed and looked up twice.
  const transitions: Map<Call, number>[] = [];
  const transition = (from: number, call: Call): number => {
    const known = (transitions[from] ??= new Map()).get(call);
    if (known !== undefined) return known;
    const next = model.step(states[from]!, call);
    const to = next === illegal ? illegalState : internState(next);
    transitions[from]!.set(call, to);
    return to;
  };
  const initial = encodeState(internState(model.initial)).repeat(count);
  return {
    name: `several ${model.name}s`,
    initial,
    step(objectStates, { object, call }) {
      const from = objectStates.charCodeAt(object);
      const to = transition(from, call);
      if (to === illegalState) return illegal;
      return to === from
        ? objectStates
        : objectStates.slice(0, object) + encodeState(to) + objectStates.slice(object + 1);
    },
    keyOf: (objectStates) => objectStates,
    rank: () => 0,
    footprint: ({ call }) => ({ ...anyFootprint, isReadOnly: model.footprint(call).isReadOnly }),
    signature: ({ object, call }) => `${object} ${model.signature(call)}`,
  };
}

const illegalState = -1;

function encodeState(number: number): string {
  if (number <= 0xffff) return String.fromCharCode(number);
  throw new RangeError(
    "the model reached more than 65,536 distinct object states, which is the supported maximum",
  );
}
