/** Turns the messages on their way into chips. One send is one chip, however many receivers it has. */
import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';

export interface MessageChip {
  /** It stays the same while the messages of the send arrive one by one. */
  readonly key: string;
  readonly from: number;
  /** One for each receiver. */
  readonly messages: readonly BoardMessage[];
  readonly label: string;
  /** Such as "A → B C". */
  readonly route: string;
}

/** A message that no longer matters gets no chip. */
export function buildMessageChips({ nodes, messages }: BoardState): readonly MessageChip[] {
  const live = messages.filter(({ isIdle }) => !isIdle);
  const sends = new Map<string, BoardMessage[]>();
  for (const message of live) {
    const { from, to, noun, brief, hasArrived } = message;
    let key = JSON.stringify([from, noun, brief, hasArrived]);
    // A second message to the same receiver belongs to another send, even if it says the same.
    while (sends.get(key)?.some((other) => other.to === to)) key += '+';
    sends.set(key, [...(sends.get(key) ?? []), message]);
  }
  return [...sends].map(([key, sent]) => {
    const first = sent[0] as BoardMessage;
    const names = sent.map(({ to }) => nodes[to]?.name ?? '');
    const receivers = listOfNames(names);
    const route = first.hasArrived ? `reached ${receivers}` : `${nodes[first.from]?.name} → ${receivers}`;
    return { key, from: first.from, messages: sent, label: getDistinctMessageLabel(sent, live), route };
  });
}

const listOfNames = (names: readonly string[]): string =>
  names.join(names.every((name) => name.length === 1) ? ' ' : ', ');

/** Which of these chips a move selects by itself: the newest, or else the one that was selected, as long as it is there. */
export function selectChipAfterMove(
  chips: readonly MessageChip[],
  earlier: readonly MessageChip[],
  selected: string | undefined,
): string | undefined {
  const keysBefore = new Set(earlier.flatMap(({ messages }) => messages.map(({ key }) => key)));
  const newest = chips.findLast(({ messages }) => messages.some(({ key }) => !keysBefore.has(key)));
  return (newest ?? chips.find(({ key }) => key === selected) ?? chips.at(-1))?.key;
}

/**
 * Messages on one wire that would look the same also show what tells them apart, such as "try 2" or "term 1". That is where
 * their full names differ, with the word before it.
 */
export function getDistinctMessageLabel(sent: readonly BoardMessage[], all: readonly BoardMessage[]): string {
  const message = sent[0] as BoardMessage;
  const words = message.noun.split(' ');
  const alike = all.find(
    ({ from, to, brief, noun }) =>
      from === message.from && brief === message.brief && noun !== message.noun && sent.some((own) => own.to === to),
  );
  const others = alike?.noun.split(' ') ?? words;
  const index = words.findIndex((word, place) => word !== others[place]);
  if (index < 1) return message.brief;
  const difference = `${words[index - 1]} ${words[index]}`.replaceAll(/[()]/g, '');
  return `${message.brief}${message.brief.endsWith('?') ? '' : ','} ${difference}`;
}
