import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Collection } from '#study/planner/collection.ts';
import { getDayWork } from '#study/planner/work.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { useServices } from '#device/services/services.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import type { AnswerOption } from '#view/ui/answers/option-row.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { type DeadlineFit, type MinutesChoice, listMinutesChoices } from './minutes-choices.ts';
import styles from './minutes-screen.module.css';

const TITLE = 'Minutes a day';
const QUESTION = 'How long do you have each day?';
const fitLabels: Readonly<Record<DeadlineFit, string>> = {
  enough: 'Meets your deadline',
  tight: 'Tight for your deadline',
  tooFew: 'Not enough for your deadline',
};

/** Asks how long the learner has, and shows when each choice finishes the course and whether it meets a deadline. */
export const minutesScreen: Screen<null> = {
  isFocused: true,
  // The forecast needs the deck, so loading it now makes the page show an error if it's unavailable.
  load: (_params, content) => content.deck().then(() => null),
  title: () => TITLE,
  View: MinutesView,
};

function MinutesView(): VNode {
  const services = useServices();
  const { value: collection, error, retry } = useProgress(readCollection);
  const options = useMemo(() => collection && listMinutesChoices(collection).map(toOption), [collection]);
  const [choice, setChoice] = useState<string>();
  const [saveError, setSaveError] = useState<StorageError | null>(null);
  const writeQueue = useMemo(() => createWriteQueue(services, setSaveError), []);
  const minutes = choice ? Number(choice) : collection?.settings.minutesPerDay;
  const save = (value: number): void =>
    void writeQueue.write([{ kind: 'settingChanged', name: 'minutesPerDay', value }], () =>
      services.navigation.replace('/'),
    );
  return (
    <StudyFrame hue={undefined} header={<PageHeader title={TITLE} back={{ path: '/', name: 'Today' }} />}>
      <StorageNotice error={error ?? saveError} onRetry={error ? retry : () => void writeQueue.flush()} />
      <div class="stack">
        <h2>{QUESTION}</h2>
        <p class="quiet">{describeChoices(collection)}</p>
        {options && <OptionList label={QUESTION} options={options} chosen={String(minutes)} onChoose={setChoice} />}
      </div>
      <StudyFooter>
        <Button variant="go" isDisabled={!minutes} onClick={() => minutes && save(minutes)}>
          Save
        </Button>
      </StudyFooter>
    </StudyFrame>
  );
}

const toOption = ({ minutes, label, fit }: MinutesChoice): AnswerOption => ({
  id: String(minutes),
  text: (
    <>
      {label}{' '}
      {fit && (
        <span class={styles.fit} data-fit={fit}>
          {fitLabels[fit]}
        </span>
      )}
    </>
  ),
});

/** A deadline needs more than the finish dates suggest, so the page says why. */
function describeChoices(collection: Collection | undefined): string {
  const deadline = collection && getDayWork(collection).deadline;
  if (!deadline) return 'Your review, sections and practice will fit into that time. You can always do more.';
  return `To be ready by ${formatDate(deadline.day, collection.today)}, you also need time for reviews and practice after the last section.`;
}
