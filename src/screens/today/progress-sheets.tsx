import { askedOn } from '#scheduling/next-day.ts';
import { href } from '#services/device/navigation-service.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { dayWords } from '#features/words/date-words.ts';
import { MemoryBar } from '#features/memory/memory-bar.tsx';
import { growthWords } from '#features/memory/memory-words.ts';
import { conceptNames } from './step-words.ts';
import type { Day } from './today-model.ts';

const CONCEPTS_SHOWN = 5;
const DAYS_SHOWN = 3;
const NAMES_SHOWN = 3;

/** Shows the concepts that were practised last, because their bars are the ones that have moved. */
export function MemorySheet({ day: { concepts, growth, today } }: { readonly day: Day }) {
  const shown = concepts.slice(0, CONCEPTS_SHOWN).sort((one, other) => other.memory.filled - one.memory.filled);
  const introduction =
    shown.length > 0
      ? 'Each bar shows how long you are likely to remember a concept. Reviews make it grow.'
      : 'Answer the cards at the end of a section to see your progress here.';
  const progress = growth && growth.cards !== growth.earlierCards ? growthWords(growth, today) : introduction;
  return (
    <Sheet as="section">
      <h2>What you remember</h2>
      <p class="quiet">
        {shown.some(({ memory }) => memory.isFading)
          ? 'Some of these are fading, but a review will bring them back.'
          : progress}
      </p>
      <ul class="lines">
        {shown.map(({ id, name, hue, memory }) => (
          <li key={id} data-hue={hue}>
            <LinkRow href={href(`/concepts/${id}/`)} end={<MemoryBar memory={memory} />}>
              {name}
            </LinkRow>
          </li>
        ))}
      </ul>
    </Sheet>
  );
}

/** Says what the next reviews are about. It counts no cards, so that those that have to wait never look like a debt. */
export function ComingSheet({ day }: { readonly day: Day }) {
  const { queue, today } = day;
  const queued = new Set(queue?.entries.map(({ card }) => card));
  const coming = [...(queue?.rows.values() ?? [])]
    .filter(({ card, dueDay, isSuspended }) => dueDay !== null && !isSuspended && !queued.has(card))
    .filter(({ card }) => queue?.cards.has(card))
    .map((row) => ({ card: row.card, on: Math.max(askedOn(row, today) ?? 0, today + 1) }));
  const days = [...new Set(coming.map(({ on }) => on))].sort((one, other) => one - other).slice(0, DAYS_SHOWN);
  if (days.length === 0) return null;
  return (
    <Sheet as="section">
      <h2>Coming up</h2>
      <dl class="stack roomy">
        {days.map((next) => {
          const cards = coming.filter(({ on }) => on === next).map(({ card }) => card);
          const names = conceptNames(cards, day);
          return (
            <div key={next}>
              <dt class="kicker">{next === today + 1 ? 'Tomorrow' : dayWords(next)}</dt>
              <dd class="quiet">
                {names.slice(0, NAMES_SHOWN).join(' · ')}
                {names.length > NAMES_SHOWN && ' …'}
              </dd>
            </div>
          );
        })}
      </dl>
    </Sheet>
  );
}
