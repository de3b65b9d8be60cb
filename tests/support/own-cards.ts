import { type CardText, emptyCardText } from '#content/own-card.ts';
import { applyImport, type ImportPlan, type IncomingCard, planImport } from '#services/cards/card-import.ts';
import type { Services } from '#services/services.ts';
import { valueOf } from './stores.ts';

/** A card of a file, whose question is its identity unless it has a guid. */
export const incoming = (text: Partial<CardText>, identity = text.prompt ?? ''): IncomingCard => ({
  identity,
  text: { ...emptyCardText, ...text },
});

export const numberedCards = (count: number): readonly IncomingCard[] =>
  Array.from({ length: count }, (_, index) => incoming({ prompt: `Mine ${index + 1}?`, answer: `Own ${index + 1}.` }));

export async function importCards(
  services: Pick<Services, 'progress' | 'clock' | 'newSeed'>,
  cards: readonly IncomingCard[],
): Promise<ImportPlan> {
  const plan = await valueOf(planImport(services, cards, 'team.csv'));
  await valueOf(applyImport(services, plan));
  return plan;
}
