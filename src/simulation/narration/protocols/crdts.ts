/** The replicated data types: what a replica makes of the state or the increment that another one sends. */
import { formatList } from '#base/format-list.ts';
import { gCounter } from '#simulation/protocols/g-counter/protocol.ts';
import type { CrdtProtocol, StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import type { OperationCounter } from '#simulation/protocols/operation-counter/protocol.ts';
import { orSet, type OrSetState } from '#simulation/protocols/or-set/protocol.ts';
import { pnCounter } from '#simulation/protocols/pn-counter/protocol.ts';
import {
  textCrdt,
  type SharedTextBrokenRule,
  type TextState,
  type TextUpdate,
} from '#simulation/protocols/shared-text/protocol.ts';
import { twoPhaseSet, type SetUpdate, type TwoPhaseSetState } from '#simulation/protocols/two-phase-set/protocol.ts';
import {
  describeLateReply,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type NarrationSentence,
} from '#simulation/narration/move-narration.ts';

const nothingNew = ({ name, sender }: Pick<NodeMove, 'name' | 'sender'>): NarrationSentence =>
  markRoutine(`${name} keeps its value, because nothing in ${sender}’s state changes it`);

function counterWords<State, Update>({
  value,
}: StateBasedCrdt<State, Update>): ProtocolNarration<CrdtProtocol<State, Update>> {
  return {
    message: ({ name, sender, was, is, broken }) => {
      const count = Number(value(is.durable.state));
      const reason =
        broken === 'mergeAdds'
          ? `it adds ${sender}’s numbers to its own`
          : 'it keeps the larger number for each replica';
      return count === value(was.durable.state)
        ? markRoutine(`${name} stays at ${count} after merging ${sender}’s state, because ${reason}`)
        : `${name} now counts ${count}, because ${reason}`;
    },
    request: ({ name, is }) => `${name} now counts ${Number(value(is.durable.state))}, after a local update`,
  };
}

/** `whyGone` says why an element that is added stays out of the set. */
function setWords<State extends { readonly removed: readonly string[] }>(
  { value }: StateBasedCrdt<State, SetUpdate>,
  whyGone: (element: string) => string,
): ProtocolNarration<CrdtProtocol<State, SetUpdate>> {
  const elements = (state: State): readonly string[] => value(state) as readonly string[];
  return {
    message: (step) => {
      const { name, sender, was, is } = step;
      const earlier = elements(was.durable.state);
      const now = elements(is.durable.state);
      const lost = formatList(earlier.filter((element) => !now.includes(element)));
      const gained = formatList(now.filter((element) => !earlier.includes(element)));
      if (lost) {
        return `${name} drops ${lost}${gained && ` and adds ${gained}`}, because ${sender}’s state marks ${lost} as removed`;
      }
      if (gained) return `${name} adds ${gained}, because ${sender} has an add that ${name} knows no removal for`;
      if (is.durable.state.removed.length > was.durable.state.removed.length) {
        return `${name} keeps its value, but adds a tombstone, because ${sender}’s state has a removal`;
      }
      return JSON.stringify(is.durable.state).length > JSON.stringify(was.durable.state).length
        ? markRoutine(
            `${name} shows the same as before, but now knows of another addition, because ${sender}’s state has it`,
          )
        : nothingNew(step);
    },
    request: ({ name, was, is }, { kind, element }) => {
      const [had, has] = [was, is].map(({ durable }) => elements(durable.state).includes(element));
      if (kind === 'remove') return had ? `${name} removes ${element}` : `${name} has no ${element} to remove`;
      return has
        ? `${name} adds ${element}`
        : `${name} still shows no ${element} after adding it, because ${whyGone(element)}`;
    },
  };
}

export const gCounterNarration = counterWords(gCounter());
export const pnCounterNarration = counterWords(pnCounter());
export const twoPhaseSetNarration = setWords<TwoPhaseSetState>(
  twoPhaseSet(),
  (element) => `${element}’s tombstone wins over every add`,
);
export const orSetNarration = setWords<OrSetState>(
  orSet(),
  () => 'the add gets a tag that’s already marked as removed',
);

const textAt = ({ broken, is }: NodeMove<CrdtProtocol<TextState, TextUpdate>>): string =>
  `“${String(textCrdt(broken as SharedTextBrokenRule | undefined).value(is.durable.state))}”`;

export const sharedTextNarration: ProtocolNarration<CrdtProtocol<TextState, TextUpdate>> = {
  message: (step) =>
    step.is.durable.state.length === step.was.durable.state.length
      ? nothingNew(step)
      : `${step.name} now shows ${textAt(step)}, because it merges ${step.sender}’s changes`,
  request: (step) => `${step.name} now shows ${textAt(step)}, after a local edit`,
};

export const operationCounterNarration: ProtocolNarration<OperationCounter> = {
  message: (step, { kind, number }) => {
    const { name, from, sender, messageNoun, was, is, sent } = step;
    if (kind === 'acknowledge') {
      return is.durable === was.durable
        ? describeLateReply(step)
        : markRoutine(`${name} won’t resend increment no. ${number}, because ${sender} acknowledged it`);
    }
    if (sent.length === 0)
      return markRoutine(`${name} doesn’t count ${messageNoun} yet, because an earlier one is missing`);
    if (is.durable.value === was.durable.value) {
      return markRoutine(`${name} skips ${messageNoun}, because it recognises the number`);
    }
    return number > (was.durable.delivered[from] ?? 0)
      ? `${name} now counts ${is.durable.value}, because ${messageNoun} is new to it`
      : `${name} now counts ${is.durable.value}, because it doesn’t notice it already counted ${messageNoun}`;
  },
  request: ({ name, is }) => `${name} now counts ${is.durable.value}, after a local increment`,
};
