import { assert } from '#base/assert.ts';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import type { WritingEdit } from '#study/progress/log/event.ts';
import { deletionOf, editOf, textsWritten } from '#study/progress/writing/writing-edits.ts';
import { isPresent, textOf, type Texts, textsOf, type WritingRow } from '#study/progress/writing/writing.ts';
import { applyImport } from '#device/services/cards/card-import.ts';
import { countCards, withChoices } from '#device/services/cards/import-plan.ts';
import type { Services } from '#device/services/services.ts';
import { newVersion } from '#device/services/study/version-id.ts';
import { planImport } from '#device/workers/import/plan-import.ts';
import { valueOf } from './stores.ts';

type ImportServices = Pick<Services, 'progress' | 'clock' | 'newSeed'>;

/** A card of a file, whose question is its identity unless it has a guid. */
export const incoming = (text: Partial<CardText>, identity = `\n${text.prompt}`): IncomingCard => ({
  identity,
  hasId: !identity.includes('\n'),
  text: { ...emptyCardText, ...text },
});

export const numberedCards = (count: number): readonly IncomingCard[] =>
  Array.from({ length: count }, (_, index) => incoming({ prompt: `Mine ${index + 1}?`, answer: `Own ${index + 1}.` }));

/** With `wins` set to the file, the learner takes its version wherever the import offers a choice. */
export async function importCards(
  services: ImportServices,
  cards: readonly IncomingCard[],
  wins: 'mine' | 'file' = 'mine',
  name = 'team.csv',
  continues?: string,
) {
  const stamp = { name, continues, now: services.clock.now(), version: newVersion(services) };
  const offered = await valueOf(planImport(services.progress, cards, stamp, async () => {}));
  const plan = withChoices(offered, new Set(wins === 'file' ? offered.texts.map(({ key }) => key) : []));
  await valueOf(applyImport(services, plan));
  return {
    ...plan,
    ...countCards(plan.texts),
    conflicts: plan.texts.flatMap(({ conflict }) => (conflict ? [conflict] : [])),
  };
}

const presentRows = async ({ progress }: ImportServices) => (await valueOf(progress.rows('ownCard'))).filter(isPresent);

/** The learner's texts in alphabetical order, each as "question → answer #tag". */
export async function cardLines(services: ImportServices): Promise<readonly string[]> {
  const lines = (await presentRows(services)).map((row) => {
    const { prompt, answer = '', tags = '' } = textsOf(row);
    return `${prompt} → ${answer}${tags.replaceAll(/ ?(\S+)/g, ' #$1')}`;
  });
  return lines.toSorted();
}

async function changeCard(services: ImportServices, prompt: string, change: (row: WritingRow) => WritingEdit | null) {
  const row = (await presentRows(services)).find((each) => textOf(each, 'prompt') === prompt);
  assert(row !== undefined, `no card asks ${prompt}`);
  const events = textsWritten('ownCard', [change(row)], newVersion(services));
  if (events.length > 0) await valueOf(services.progress.append(events, services.clock.now()));
}

export const editCard = (services: ImportServices, prompt: string, texts: Texts) =>
  changeCard(services, prompt, (row) => editOf(row.key, row, texts));

export const deleteCard = (services: ImportServices, prompt: string) => changeCard(services, prompt, deletionOf);
