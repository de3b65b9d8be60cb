/** Up to 1.1.0, the figure of a card was a `timeline` of steps or a `grid`. They become a sequence and logs. */
import * as z from 'zod';
import { card, cardFigure, cardsFile, type AnswerFigure, type Card } from '#content/questions/card.ts';
import { grid, type Grid } from '#content/questions/item.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { gridToTableRows } from '#content/questions/question-layout.ts';

const placed = { isBeside: z.literal(true).optional() };
const onLane = { ...placed, lane: z.string() };
const labelled = { label: z.string(), tone: z.enum(['key', 'bad']).optional() };
/** A number of rows. */
const lasts = z.int().min(1).max(6);

const step = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('message'),
    ...placed,
    ...labelled,
    from: z.string(),
    to: z.string(),
    fate: z.enum(['lost', 'refused']).optional(),
    lasts: lasts.optional(),
  }),
  z.strictObject({ kind: z.literal('note'), ...onLane, ...labelled, hasCrown: z.literal(true).optional() }),
  z.strictObject({ kind: z.literal('wait'), ...onLane, label: z.string(), lasts }),
  z.strictObject({ kind: z.literal(['crash', 'cut']), ...onLane }),
]);

const timeline = z.strictObject({
  kind: z.literal('timeline'),
  meaning: z.string(),
  lanes: z.array(z.string()).min(2).max(3),
  steps: z.array(step).min(2),
});

const figure = z.discriminatedUnion('kind', [cardFigure, timeline, z.strictObject({ kind: z.literal('grid'), grid })]);
const earlierCard = card.extend({ figure: figure.optional() });
const earlierFile = cardsFile.extend({ cards: z.array(earlierCard) });

/** What a file in `cards/` may hold. */
export type CardsFile = z.infer<typeof earlierFile>;

/** Only the earlier figures have these keys, in a file or in a card. */
export const hasLegacyFigure = (json: unknown): boolean => /"(steps|grid)":/.test(JSON.stringify(json));

/** An author who uses no earlier figure is never told about them. */
export const selectCardsSchema = (json: unknown): z.ZodType<CardsFile> =>
  hasLegacyFigure(json) ? earlierFile : cardsFile;

export function convertLegacyCard(written: z.infer<typeof earlierCard>): Card {
  if (written.figure?.kind === 'timeline') return { ...written, figure: sequenceOf(written.figure) };
  if (written.figure?.kind === 'grid') return { ...written, figure: logsOf(written.figure.grid) };
  return written as Card;
}

const TONES = { key: 'strong', bad: 'bad' } as const;

function sequenceOf({ meaning, lanes, steps }: z.infer<typeof timeline>): AnswerFigure {
  const laneId = (name = ''): string => (lanes.includes(name) ? `lane-${lanes.indexOf(name)}` : name);
  const rows = steps.map((_, index) => steps.slice(1, index + 1).filter(({ isBeside }) => !isBeside).length);
  const events = steps.map((each, index): PictureOf<'sequence'>['events'][number] => {
    const event = {
      id: `step-${index}`,
      isBeside: each.isBeside,
      tone: 'tone' in each ? toneOf(each.tone) : undefined,
    };
    // What lasts for several rows ends with the last step of its last row.
    const more = 'lasts' in each ? (each.lasts ?? 1) - 1 : 0;
    const last = more > 0 ? `step-${rows.lastIndexOf((rows[index] ?? 0) + more)}` : undefined;
    switch (each.kind) {
      case 'note':
        return { ...event, at: laneId(each.lane), label: each.label, hasCrown: each.hasCrown };
      case 'wait':
        return { ...event, at: laneId(each.lane), label: each.label, until: last };
      case 'crash':
        return { ...event, at: laneId(each.lane), label: 'crash', state: 'down' };
      case 'cut':
        const to = laneId(lanes[lanes.indexOf(each.lane) + 1]);
        return { ...event, from: laneId(each.lane), to, label: 'cut', state: 'cut' };
      case 'message':
        const message = { ...event, from: laneId(each.from), to: laneId(each.to), label: each.label };
        if (each.fate === 'lost') return { ...message, state: 'lost' };
        if (each.fate === undefined) return { ...message, arrivesAfter: last };
        return { ...message, arrivesAfter: last, label: `${each.label} (refused)`, tone: 'bad' };
    }
  });
  return { kind: 'sequence', meaning, lanes: lanes.map((label, index) => ({ id: `lane-${index}`, label })), events };
}

const toneOf = (tone: 'key' | 'bad' | undefined) => tone && TONES[tone];

/** A grid has no meaning apart from its caption, which a listener hears too. */
const logsOf = ({ caption, columns, rows }: Grid): AnswerFigure => ({
  kind: 'logs',
  meaning: '',
  caption,
  servers: 'none',
  columns: columns?.map((label, index) => ({ id: `column-${index}`, label })),
  rows: gridToTableRows({ caption, rows }),
});
