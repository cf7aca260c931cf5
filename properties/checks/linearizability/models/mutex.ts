import { type Footprint, illegal, type Model } from "../model.ts";

export interface MutexCall {
  readonly kind: "acquire" | "release";
}

/**
 * The state is whether the lock is held. Each call is legal only in the state in `watches` and
 * results in the state in `leaves`.
 */
const footprints: Readonly<Record<MutexCall["kind"], Footprint<boolean>>> = {
  acquire: { isReadOnly: false, watches: [false], needs: true, leaves: [true], lowers: true },
  release: { isReadOnly: false, watches: [true], needs: true, leaves: [false], lowers: true },
};

/**
 * A lock that starts unlocked. The model does not track the owner, so any client may release it.
 */
export const mutex: Model<boolean, MutexCall> = {
  name: "mutex",
  initial: false,
  step(isHeld, { kind }) {
    if (kind === "acquire") return isHeld ? illegal : true;
    return isHeld ? false : illegal;
  },
  keyOf: (isHeld) => isHeld,
  rank: () => 0,
  footprint: ({ kind }) => footprints[kind],
  signature: ({ kind }) => kind,
};
