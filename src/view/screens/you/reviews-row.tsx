import type { ComponentChildren } from 'preact';
import { counted } from '#base/counted.ts';
import type { Tombstone } from '#content/ledger.ts';
import { plainText } from '#content/text/markup.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import { reviewMinutesOn, WEEK_DAYS } from '#progress/planning/weekly-review.ts';
import { localDateOf } from '#scheduling/study-day.ts';
import { BarChart } from '#ui/charts/bar-chart.tsx';
import { FoldRow } from '#features/page/fold-row.tsx';
import { dayWords } from '#features/words/date-words.ts';
import type { YouState } from './you-model.ts';

type RetiredCard = Tombstone & Pick<CardRow, 'reworded'>;

interface ReviewsRowProps {
  readonly state: YouState;
  /** What the reviews have achieved so far. */
  readonly children: ComponentChildren;
}

/** How many cards each of the next days asks, and which cards an update has taken out of the reviews. */
export function ReviewsRow({ state, children }: ReviewsRowProps) {
  const { forecast, today, settings, graded } = state;
  const next = forecast.find(({ cards }) => cards > 0);
  const retired = retiredCards(state);
  if (!next && retired.length === 0 && graded.every(({ rememberedSpans }) => rememberedSpans.length === 0)) return null;
  const bars = forecast.map(({ day, cards }, index) => ({
    name: day === today ? `Today, ${dayWords(day)}` : dayWords(day),
    tick: index % WEEK_DAYS === 0 ? String(localDateOf(day).day) : '',
    value: cards,
  }));
  const when = next && (['today', 'tomorrow'][next.day - today] ?? `in ${next.day - today} days`);
  return (
    <FoldRow title="Your reviews" end={next && `${next.cards} ${when}`}>
      {next && (
        <>
          <BarChart caption={`Cards due over the next ${bars.length} days`} unit="Cards" bars={bars} />
          <p class="quiet">
            This forecast includes new cards and assumes you do every review and get every card right. Reviews are
            capped at {counted(reviewMinutesOn(settings, today), 'minute')}, so extra cards move to another day.
          </p>
        </>
      )}
      {children}
      {retired.length > 0 && <h3>An update has removed {counted(retired.length, 'card')} from your reviews</h3>}
      {retired.map(({ id, prompt, reason, reworded }) => (
        <div key={id} class="stack tight">
          <strong>{prompt === undefined ? id.replaceAll('-', ' ') : plainText(prompt)}</strong>
          <p class="quiet">{reason}</p>
          {reworded && (
            <p>
              Your version: <q>{reworded.prompt}</q> {reworded.answer && <q>{reworded.answer}</q>}
            </p>
          )}
        </div>
      ))}
    </FoldRow>
  );
}

/** The cards that the learner has studied or edited, and that an update has removed from the course. */
function retiredCards({ queue }: YouState): readonly RetiredCard[] {
  return (queue?.deck.tombstones ?? []).flatMap((tombstone) => {
    const row = queue?.rows.get(tombstone.id);
    return row && (row.reps > 0 || row.reworded) ? [{ ...tombstone, reworded: row.reworded }] : [];
  });
}
