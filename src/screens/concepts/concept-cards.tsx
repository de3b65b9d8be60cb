import type { ModuleSummary } from '#content/compiled.ts';
import { Prose } from '#figures/prose.tsx';
import type { StudyDay } from '#scheduling/study-day.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { hiddenBlank } from '#ui/text/markup.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { counted } from '#features/words/counted.ts';
import { statusCounts, statusWords, type CardWithStatus } from './card-status.ts';
import type { ConceptModel } from './concept-model.ts';
import styles from './concept-screen.module.css';
import { HistoryTable } from './history-table.tsx';
import { YourMemory } from './your-memory.tsx';

interface ConceptCardsProps {
  readonly model: ConceptModel;
  readonly modules: readonly ModuleSummary[];
}

/**
 * Says which section teaches the concept, shows the learner's memory of it, and lists its cards with their status and
 * history. Shows nothing until the log has been read.
 */
export function ConceptCards({ model, modules }: ConceptCardsProps) {
  const state = model.state.value;
  if (state === null || state.cards.length === 0) return null;
  const { cards, today } = state;
  const bringBack = async (id: string) => {
    if (await model.bringBack(id)) announce('Back in your reviews.');
  };
  return (
    <>
      <YourMemory state={state} />
      <section class="stack">
        <h2>Cards</h2>
        <Sheet tone="list">
          <Disclosure
            summary={
              <>
                {counted(cards.length, 'card')}
                <span class="quiet">{statusCounts(cards)}</span>
              </>
            }
          >
            <ul class="lines">
              {cards.map((each) => (
                <CardEntry
                  key={each.card.id}
                  entry={each}
                  today={today}
                  onBringBack={() => void bringBack(each.card.id)}
                />
              ))}
            </ul>
          </Disclosure>
        </Sheet>
      </section>
      <TaughtIn cards={cards} modules={modules} />
    </>
  );
}

interface TaughtInProps {
  readonly cards: readonly CardWithStatus[];
  readonly modules: readonly ModuleSummary[];
}

function TaughtIn({ cards, modules }: TaughtInProps) {
  const taught = new Set(cards.flatMap(({ card }) => card.section ?? []));
  const sections = modules.flatMap((module) =>
    [...module.sections, ...module.deeper].filter(({ id }) => taught.has(id)).map((section) => ({ module, section })),
  );
  if (sections.length === 0) return null;
  return (
    <section class="stack">
      <h2>Where it is taught</h2>
      <Sheet tone="list">
        {sections.map(({ module, section }) => (
          <LinkRow key={section.id} href={href(`/learn/${module.id}/${section.id}/`)} end={`${section.minutes} min`}>
            {module.id} {section.title}
          </LinkRow>
        ))}
      </Sheet>
    </section>
  );
}

interface CardEntryProps {
  readonly entry: CardWithStatus;
  readonly today: StudyDay;
  readonly onBringBack: () => void;
}

function CardEntry({ entry: { words, status, history }, today, onBringBack }: CardEntryProps) {
  const { prompt, answer, note } = words;
  return (
    <li class={`stack tight ${styles.card}`}>
      <Prose as="p" class={styles.prompt} text={prompt} blank={hiddenBlank} />
      <p class="quiet">{statusWords(status, today)}</p>
      {history.length > 0 && <HistoryTable history={history} today={today} />}
      <Disclosure summary={<span class={styles.show}>Answer</span>}>
        <Prose as="p" text={answer ?? prompt} />
        {note !== undefined && <Prose as="p" class="quiet" text={note} />}
      </Disclosure>
      {status.kind === 'suspended' && <Button onClick={onBringBack}>Bring it back</Button>}
    </li>
  );
}
