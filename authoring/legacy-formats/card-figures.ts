/**
 * Up to 1.1.0, a card's figure was a `timeline` of steps or a `grid`. These are converted to `sequence` and `logs`
 * pictures.
 */
import * as z from 'zod';
import { card, cardFigure, cardsFile, type AnswerFigure, type Card } from '#content/questions/card.ts';
import { grid, type Grid } from '#content/questions/item.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { gridToTableRows } from '#content/questions/question-layout.ts';

const placementKeys = { isBeside: z.literal(true).optional() };
const laneKeys = { ...placementKeys, lane: z.string() };
const labelKeys = { label: z.string(), tone: z.enum(['key', 'bad']).optional() };
/** The number of rows that a step lasts for. */
const rowSpan = z.int().min(1).max(6);

const legacyStep = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('message'),
    ...placementKeys,
    ...labelKeys,
    from: z.string(),
    to: z.string(),
    fate: z.enum(['lost', 'refused']).optional(),
    lasts: rowSpan.optional(),
  }),
  z.strictObject({ kind: z.literal('note'), ...laneKeys, ...labelKeys, hasCrown: z.literal(true).optional() }),
  z.strictObject({ kind: z.literal('wait'), ...laneKeys, label: z.string(), lasts: rowSpan }),
  z.strictObject({ kind: z.literal(['crash', 'cut']), ...laneKeys }),
]);

const legacyTimeline = z.strictObject({
  kind: z.literal('timeline'),
  meaning: z.string(),
  lanes: z.array(z.string()).min(2).max(3),
  steps: z.array(legacyStep).min(2),
});

const anyFigure = z.discriminatedUnion('kind', [
  cardFigure,
  legacyTimeline,
  z.strictObject({ kind: z.literal('grid'), grid }),
]);
const legacyCard = card.extend({ figure: anyFigure.optional() });
const legacyCardsFile = cardsFile.extend({ cards: z.array(legacyCard) });

/** The contents of a file in `cards/`, in either the current or the legacy format. */
export type CardsFile = z.infer<typeof legacyCardsFile>;

/** Accepts a whole file or a single card. Only legacy figures have the keys `steps` or `grid`. */
export const hasLegacyFigure = (json: unknown): boolean => /"(steps|grid)":/.test(JSON.stringify(json));

/**
 * The legacy schema is only used for a file that needs it, so that other files' errors never mention legacy figures.
 */
export const selectCardsSchema = (json: unknown): z.ZodType<CardsFile> =>
  hasLegacyFigure(json) ? legacyCardsFile : cardsFile;

export function convertLegacyCard(sourceCard: z.infer<typeof legacyCard>): Card {
  if (sourceCard.figure?.kind === 'timeline') return { ...sourceCard, figure: timelineToSequence(sourceCard.figure) };
  if (sourceCard.figure?.kind === 'grid') return { ...sourceCard, figure: gridToLogs(sourceCard.figure.grid) };
  return sourceCard as Card;
}

const TONE_BY_LEGACY_TONE = { key: 'strong', bad: 'bad' } as const;

function timelineToSequence({ meaning, lanes, steps }: z.infer<typeof legacyTimeline>): AnswerFigure {
  const toLaneId = (name = ''): string => (lanes.includes(name) ? `lane-${lanes.indexOf(name)}` : name);
  // Each step starts a new row, unless `isBeside` keeps it in the previous step's row.
  const rowByStep = steps.map((_, index) => steps.slice(1, index + 1).filter(({ isBeside }) => !isBeside).length);
  const events = steps.map((step, index): PictureOf<'sequence'>['events'][number] => {
    const event = {
      id: `step-${index}`,
      isBeside: step.isBeside,
      tone: 'tone' in step ? convertTone(step.tone) : undefined,
    };
    // A step that spans several rows ends at the last step of its last row.
    const extraRows = 'lasts' in step ? (step.lasts ?? 1) - 1 : 0;
    const lastStepId = extraRows > 0 ? `step-${rowByStep.lastIndexOf((rowByStep[index] ?? 0) + extraRows)}` : undefined;
    switch (step.kind) {
      case 'note':
        return { ...event, at: toLaneId(step.lane), label: step.label, hasCrown: step.hasCrown };
      case 'wait':
        return { ...event, at: toLaneId(step.lane), label: step.label, until: lastStepId };
      case 'crash':
        return { ...event, at: toLaneId(step.lane), label: 'crash', state: 'down' };
      case 'cut':
        // A legacy cut separates its lane from the next one.
        const to = toLaneId(lanes[lanes.indexOf(step.lane) + 1]);
        return { ...event, from: toLaneId(step.lane), to, label: 'cut', state: 'cut' };
      case 'message':
        const message = { ...event, from: toLaneId(step.from), to: toLaneId(step.to), label: step.label };
        if (step.fate === 'lost') return { ...message, state: 'lost' };
        if (step.fate === undefined) return { ...message, arrivesAfter: lastStepId };
        return { ...message, arrivesAfter: lastStepId, label: `${step.label} (refused)`, tone: 'bad' };
    }
  });
  return { kind: 'sequence', meaning, lanes: lanes.map((label, index) => ({ id: `lane-${index}`, label })), events };
}

const convertTone = (tone: 'key' | 'bad' | undefined) => tone && TONE_BY_LEGACY_TONE[tone];

/** `meaning` is empty because a grid's only description is its caption, which screen readers announce anyway. */
const gridToLogs = ({ caption, columns, rows }: Grid): AnswerFigure => ({
  kind: 'logs',
  meaning: '',
  caption,
  servers: 'none',
  columns: columns?.map((label, index) => ({ id: `column-${index}`, label })),
  rows: gridToTableRows({ caption, rows }),
});
