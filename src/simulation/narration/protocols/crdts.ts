/** Narrations for the CRDTs, which explain how a replica handles a local update, or a peer's state or increment. */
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

const describeNoChange = ({ name, senderName }: Pick<NodeMove, 'name' | 'senderName'>): NarrationSentence =>
  markRoutine(`${name} keeps its value, because nothing in ${senderName}’s state changes it`);

function createCounterNarration<State, Update>({
  value,
}: StateBasedCrdt<State, Update>): ProtocolNarration<CrdtProtocol<State, Update>> {
  return {
    message: ({ name, senderName, stateBefore, stateAfter, broken }) => {
      const count = Number(value(stateAfter.durable.state));
      const reason =
        broken === 'mergeAdds'
          ? `it adds ${senderName}’s numbers to its own`
          : 'it keeps the larger number for each replica';
      return count === value(stateBefore.durable.state)
        ? markRoutine(`${name} stays at ${count} after merging ${senderName}’s state, because ${reason}`)
        : `${name} now counts ${count}, because ${reason}`;
    },
    request: ({ name, stateAfter }) =>
      `${name} now counts ${Number(value(stateAfter.durable.state))}, after a local update`,
  };
}

/**
 * `explainAbsence` returns the reason why an element is still missing after a local add. The state's `removed` list
 * holds its tombstones.
 */
function createSetNarration<State extends { readonly removed: readonly string[] }>(
  { value }: StateBasedCrdt<State, SetUpdate>,
  explainAbsence: (element: string) => string,
): ProtocolNarration<CrdtProtocol<State, SetUpdate>> {
  const listElements = (state: State): readonly string[] => value(state) as readonly string[];
  return {
    message: (step) => {
      const { name, senderName, stateBefore, stateAfter } = step;
      const elementsBefore = listElements(stateBefore.durable.state);
      const elementsAfter = listElements(stateAfter.durable.state);
      const removedText = formatList(elementsBefore.filter((element) => !elementsAfter.includes(element)));
      const addedText = formatList(elementsAfter.filter((element) => !elementsBefore.includes(element)));
      if (removedText) {
        return `${name} drops ${removedText}${addedText && ` and adds ${addedText}`}, because ${senderName}’s state marks ${removedText} as removed`;
      }
      if (addedText) {
        return `${name} adds ${addedText}, because ${senderName} has an add that ${name} knows no removal for`;
      }
      if (stateAfter.durable.state.removed.length > stateBefore.durable.state.removed.length) {
        return `${name} keeps its value, but adds a tombstone, because ${senderName}’s state has a removal`;
      }
      // The value and the tombstones are unchanged, so a larger state means that the replica learned of another add.
      return JSON.stringify(stateAfter.durable.state).length > JSON.stringify(stateBefore.durable.state).length
        ? markRoutine(
            `${name} shows the same as before, but now knows of another addition, because ${senderName}’s state has it`,
          )
        : describeNoChange(step);
    },
    request: ({ name, stateBefore, stateAfter }, { kind, element }) => {
      const [hadElement, hasElement] = [stateBefore, stateAfter].map(({ durable }) =>
        listElements(durable.state).includes(element),
      );
      if (kind === 'remove') return hadElement ? `${name} removes ${element}` : `${name} has no ${element} to remove`;
      return hasElement
        ? `${name} adds ${element}`
        : `${name} still shows no ${element} after adding it, because ${explainAbsence(element)}`;
    },
  };
}

export const gCounterNarration = createCounterNarration(gCounter());
export const pnCounterNarration = createCounterNarration(pnCounter());
export const twoPhaseSetNarration = createSetNarration<TwoPhaseSetState>(
  twoPhaseSet(),
  (element) => `${element}’s tombstone wins over every add`,
);
export const orSetNarration = createSetNarration<OrSetState>(
  orSet(),
  () => 'the add gets a tag that’s already marked as removed',
);

const quoteCurrentText = ({ broken, stateAfter }: NodeMove<CrdtProtocol<TextState, TextUpdate>>): string =>
  `“${String(textCrdt(broken as SharedTextBrokenRule | undefined).value(stateAfter.durable.state))}”`;

export const sharedTextNarration: ProtocolNarration<CrdtProtocol<TextState, TextUpdate>> = {
  message: (step) =>
    // The state is the list of all known changes, so the same length means that the merge added none.
    step.stateAfter.durable.state.length === step.stateBefore.durable.state.length
      ? describeNoChange(step)
      : `${step.name} now shows ${quoteCurrentText(step)}, because it merges ${step.senderName}’s changes`,
  request: (step) => `${step.name} now shows ${quoteCurrentText(step)}, after a local edit`,
};

export const operationCounterNarration: ProtocolNarration<OperationCounter> = {
  message: (step, { kind, number }) => {
    const { name, from, senderName, messageNoun, stateBefore, stateAfter, sentMessages } = step;
    if (kind === 'acknowledge') {
      return stateAfter.durable === stateBefore.durable
        ? describeLateReply(step)
        : markRoutine(`${name} won’t resend increment no. ${number}, because ${senderName} acknowledged it`);
    }
    if (sentMessages.length === 0) {
      return markRoutine(`${name} doesn’t count ${messageNoun} yet, because an earlier one is missing`);
    }
    if (stateAfter.durable.value === stateBefore.durable.value) {
      return markRoutine(`${name} skips ${messageNoun}, because it recognises the number`);
    }
    // `delivered` counts how many of each node's increments this replica has counted.
    return number > (stateBefore.durable.delivered[from] ?? 0)
      ? `${name} now counts ${stateAfter.durable.value}, because ${messageNoun} is new to it`
      : `${name} now counts ${stateAfter.durable.value}, because it doesn’t notice it already counted ${messageNoun}`;
  },
  request: ({ name, stateAfter }) => `${name} now counts ${stateAfter.durable.value}, after a local increment`,
};
