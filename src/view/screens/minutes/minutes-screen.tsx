import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Collection } from '#study/planner/collection.ts';
import { forecastCourseEnd } from '#study/planner/pace.ts';
import { getDayWork } from '#study/planner/work.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { useServices } from '#device/services/services.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';

const TITLE = 'Minutes a day';
const QUESTION = 'How long do you have each day?';
const USUAL_MINUTES = [5, 10, 20, 30, 45, 60];

/** Asks how long the learner has, and shows when each choice finishes the course. */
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
  const options = useMemo(() => collection && listOptions(collection), [collection]);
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
        <p class="quiet">Your review, lessons and practice will fit into that time. You can always do more.</p>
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

function listOptions(collection: Collection): readonly { readonly id: string; readonly text: string }[] {
  const describeEnd = (minutes: number): string => {
    const day = forecastCourseEnd(collection, minutes);
    return day === undefined
      ? 'over a year'
      : `finish around ${formatDate(day, collection.today).replaceAll(' ', '\u00A0')}`;
  };
  const hasStepsLeft = getDayWork(collection).steps.length > 0;
  return [...new Set([...USUAL_MINUTES, collection.settings.minutesPerDay])]
    .sort((a, b) => a - b)
    .map((minutes) => ({
      id: String(minutes),
      text: hasStepsLeft ? `${minutes} minutes: ${describeEnd(minutes)}` : `${minutes} minutes`,
    }));
}
