/** Card figures are compiled into a separate file to keep the deck small. */
import type { Card } from '#content/questions/card.ts';
import type { CardFigures, CompiledCard } from '#content/compiled.ts';
import { allCards, type Course } from '../course.ts';

export const collectCardFigures = (course: Course): CardFigures =>
  Object.fromEntries(allCards(course).flatMap(({ value: { id, figure } }) => (figure ? [[id, figure]] : [])));

/** Replaces the card's figure, if it has one, with its key in the figures file. */
export const toCompiledCard = ({ figure, ...card }: Card): CompiledCard =>
  figure ? { ...card, figureId: card.id } : card;
