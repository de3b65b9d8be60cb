import { assert } from '#base/assert.ts';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import type { WritingEdit } from '#study/progress/log/event.ts';
import { buildDeleteEdit, buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import {
  hasWritingContent,
  getFieldText,
  type FieldTexts,
  getFieldTexts,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { applyImport } from '#device/services/cards/card-import.ts';
import { countCardsByOutcome, applyAlternativeOutcomes } from '#device/services/cards/import-plan.ts';
import type { Services } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { planImport } from '#device/workers/import/plan-import.ts';
import { unwrapValue } from './stores.ts';

type ImportServices = Pick<Services, 'progress' | 'clock' | 'newSeed'>;

/** A card of a file, whose question is its identity unless it has a guid. */
export const incomingCard = (text: Partial<CardText>, identity = `\n${text.prompt}`): IncomingCard => ({
  identity,
  hasId: !identity.includes('\n'),
  text: { ...emptyCardText, ...text },
});

export const numberedCards = (count: number): readonly IncomingCard[] =>
  Array.from({ length: count }, (_, index) =>
    incomingCard({ prompt: `Mine ${index + 1}?`, answer: `Own ${index + 1}.` }),
  );

/** With `wins` set to the file, the learner takes its version wherever the import offers a choice. */
export async function importCards(
  services: ImportServices,
  cards: readonly IncomingCard[],
  wins: 'mine' | 'file' = 'mine',
  name = 'team.csv',
  continues?: string,
) {
  const stamp = { name, continues, now: services.clock.now(), version: createVersionId(services) };
  const offered = await unwrapValue(planImport(services.progress, cards, stamp, async () => {}));
  const plan = applyAlternativeOutcomes(offered, new Set(wins === 'file' ? offered.texts.map(({ key }) => key) : []));
  await unwrapValue(applyImport(services, plan));
  return {
    ...plan,
    ...countCardsByOutcome(plan.texts),
    conflicts: plan.texts.flatMap(({ conflict }) => (conflict ? [conflict] : [])),
  };
}

const presentRows = async ({ progress }: ImportServices) =>
  (await unwrapValue(progress.rows('ownCard'))).filter(hasWritingContent);

/** The learner's texts in alphabetical order, each as "question → answer #tag". */
export async function readCardLines(services: ImportServices): Promise<readonly string[]> {
  const lines = (await presentRows(services)).map((row) => {
    const { prompt, answer = '', tags = '' } = getFieldTexts(row);
    return `${prompt} → ${answer}${tags.replaceAll(/ ?(\S+)/g, ' #$1')}`;
  });
  return lines.toSorted();
}

async function changeCard(services: ImportServices, prompt: string, change: (row: WritingRow) => WritingEdit | null) {
  const row = (await presentRows(services)).find((each) => getFieldText(each, 'prompt') === prompt);
  assert(row !== undefined, `no card asks ${prompt}`);
  const events = buildTextsWrittenEvents('ownCard', [change(row)], createVersionId(services));
  if (events.length > 0) await unwrapValue(services.progress.append(events, services.clock.now()));
}

export const editCard = (services: ImportServices, prompt: string, texts: FieldTexts) =>
  changeCard(services, prompt, (row) => buildWritingEdit(row.key, row, texts));

export const deleteCard = (services: ImportServices, prompt: string) => changeCard(services, prompt, buildDeleteEdit);
