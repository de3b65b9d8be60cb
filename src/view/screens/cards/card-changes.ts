/** What can be done to many cards at once. Each change knows the events that undo it, except for a reset. */
import { formatCount } from '#base/plural.ts';
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { buildDeleteEdit, buildUndeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import type { ListedCard } from '#device/services/cards/card-list.ts';

export interface CardChange {
  /** The words on its button. */
  readonly label: string;
  /** Asked before a change that cannot be undone. */
  readonly warning?: string;
  readonly done: string;
  /** `version` names the change, and must be the same in both calls. */
  readonly events: (version: string) => readonly EventBody[];
  readonly undo?: (version: string) => readonly EventBody[];
}

/** The changes that apply to at least one of these cards. */
export function listCardChanges(
  chosen: readonly ListedCard[],
  rows: ReadonlyMap<string, CardRow>,
): readonly CardChange[] {
  const present = chosen.filter(({ isDeleted }) => !isDeleted);
  const idsWhere = (test: (row: CardRow | undefined) => boolean) =>
    present.map(({ card }) => card.id).filter((id) => test(rows.get(id)));
  const active = idsWhere((row) => row?.isSuspended !== true);
  const away = idsWhere((row) => row?.isSuspended === true);
  const started = idsWhere((row) => Boolean(row?.memory));
  const own = ownTexts(present);
  const deleted = ownTexts(chosen.filter(({ isDeleted }) => isDeleted));
  /** A single card needs no count on its buttons. */
  const label = (verb: string, count: number) =>
    chosen.length === 1 && count === 1 ? verb : `${verb} (${formatCount(count, 'card')})`;
  const changes: readonly (CardChange | false)[] = [
    active.length > 0 && {
      label: label('Suspend', active.length),
      done: `Suspended ${formatCount(active.length, 'card')}.`,
      events: () => forEach('cardSuspended', active),
      undo: () => forEach('cardResumed', active),
    },
    away.length > 0 && {
      label: label('Unsuspend', away.length),
      done: `Unsuspended ${formatCount(away.length, 'card')}.`,
      events: () => forEach('cardResumed', away),
      undo: () => forEach('cardSuspended', away),
    },
    started.length > 0 && {
      label: label('Reset', started.length),
      warning: `This resets ${formatCount(started.length, 'card')} to new. You can’t undo this.`,
      done: `Reset ${formatCount(started.length, 'card')}.`,
      events: () => forEach('cardReset', started),
    },
    own.cards > 0 && {
      label: label('Delete', own.cards),
      done: `Deleted ${formatCount(own.cards, 'card')}. You can restore deleted cards later under “More filters”.`,
      events: (version) => buildTextsWrittenEvents('ownCard', own.writings.map(buildDeleteEdit), version),
      undo: (version) =>
        buildTextsWrittenEvents(
          'ownCard',
          own.writings.map(({ key }) => ({ key, revives: [version] })),
          `${version}-undone`,
        ),
    },
    deleted.cards > 0 && {
      label: label('Restore', deleted.cards),
      done: `Restored ${formatCount(deleted.cards, 'card')}.`,
      events: (version) => buildTextsWrittenEvents('ownCard', deleted.writings.map(buildUndeleteEdit), version),
    },
  ];
  return changes.filter((change) => change !== false);
}

const forEach = (kind: 'cardSuspended' | 'cardResumed' | 'cardReset', ids: readonly string[]): readonly EventBody[] =>
  ids.map((card) => ({ kind, card }));

/** The texts of the own cards, each once, and how many cards they give. A text is deleted with all of its cards. */
function ownTexts(listed: readonly ListedCard[]) {
  const byKey = new Map(
    listed.flatMap(({ card }) => ('text' in card ? [[getOwnCardKey(card.id), card] as const] : [])),
  );
  const cards = [...byKey.values()];
  return {
    writings: cards.map(({ writing }) => writing),
    cards: cards.reduce((sum, { text }) => sum + listCardVariants(text).length, 0),
  };
}
