import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { KeyConceptSummary } from '#content/compiled.ts';
import type { ExplainPrompt } from '#content/reference/explain-prompt.ts';
import { findStalestPrompt } from '#study/planner/explain-prompts.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { simulateWrites } from '#device/services/journal/simulate-writes.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { useServices, type Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import { CardSurface } from '#view/features/cards/card-surface.tsx';
import { buildGradeUndoEvents } from '#view/features/cards/grade-undo-events.ts';
import { PointsList } from '#view/features/explain/answer-points.tsx';
import { EXPLAIN_TITLE, getPromptFragment } from '#view/features/explain/explain-paths.ts';
import { ExplainQuestion } from '#view/features/explain/explain-question.tsx';
import { readPromptProgress } from '#view/features/explain/read-prompt-progress.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';

interface ExplainData {
  readonly concept: KeyConceptSummary;
  readonly hue: Hue | undefined;
  readonly prompts: readonly ExplainPrompt[];
}

/** Asks a key concept's own-words prompts at any time. The answers count as they do in a review. */
export const explainScreen: Screen<ExplainData> = {
  isFocused: true,
  load: async ({ concept: conceptId }, content) => {
    const [{ keyConcepts, modules }, allPrompts] = await Promise.all([content.track(), content.prompts()]);
    const concept = keyConcepts.find(({ id }) => id === conceptId);
    const prompts = allPrompts.filter((prompt) => prompt.concept === conceptId);
    if (!concept || prompts.length === 0) return undefined;
    return { concept, prompts, hue: modules.find(({ id }) => id === concept.module)?.hue };
  },
  title: ({ concept }) => `Explain ${concept.name}`,
  View: ExplainView,
};

function ExplainView({ data: { concept, hue, prompts } }: { readonly data: ExplainData }): VNode {
  const services = useServices();
  const [chosen, setChosen] = useState<string>();
  const promptIds = prompts.map(({ id }) => id);
  const { value, error, retry } = useProgress(() => readWithUnsavedAnswers(services, promptIds), { kinds: ['card'] });
  const [writeError, setWriteError] = useState<StorageError | null>(null);
  const [queue] = useState(() => createWriteQueue(services, setWriteError));
  const previews = value?.map(({ preview }) => preview) ?? [];
  const urlFragment = value && (chosen ?? services.navigation.currentUrl().fragment);
  const shown = previews.find(({ card }) => getPromptFragment(card) === urlFragment) ?? findStalestPrompt(previews);
  const prompt = prompts.find(({ id }) => id === shown?.card);
  const progress = value?.find(({ preview }) => preview === shown);
  const todaysAnswer = shown && shown.row?.lastDay === shown.today ? shown.row : undefined;
  const [undoEvents, setUndoEvents] = useState<readonly EventBody[]>([]);
  useUrlSync({ fragment: prompt && getPromptFragment(prompt.id), onChange: ({ fragment }) => setChosen(fragment) });
  const nextPrompt = prompt && prompts.length > 1 && prompts.at(prompts.indexOf(prompt) + 1 - prompts.length);
  const showNext = (): void => {
    setUndoEvents([]);
    if (nextPrompt) setChosen(getPromptFragment(nextPrompt.id));
  };
  const write = async (events: readonly EventBody[]): Promise<void> => {
    const isWritten = await queue.write(events, (written) => setUndoEvents(buildGradeUndoEvents(written)));
    // A failed write changes no row, so nothing else would read the answer back from the journal.
    if (!isWritten) retry();
  };
  const toggleSuspension = (card: string, isSuspended: boolean): void => {
    void write([{ kind: isSuspended ? 'cardResumed' : 'cardSuspended', card }]);
    announce(isSuspended ? 'Unsuspended.' : 'Suspended. Your reviews won’t ask this.');
  };
  const conceptPath = `/concepts/${concept.id}/`;
  const skip = nextPrompt && <FooterAction onClick={showNext}>Next question</FooterAction>;
  const isSuspended = progress?.preview.row?.isSuspended === true;
  return (
    <StudyFrame
      hue={hue}
      header={
        <PageHeader
          title={EXPLAIN_TITLE}
          back={{ path: conceptPath, name: concept.name }}
          end={undoEvents.length > 0 && <IconButton icon="undo" label="Undo" onClick={() => void write(undoEvents)} />}
        />
      }
    >
      <StorageNotice error={writeError ?? error} onRetry={() => void queue.flush().then(retry)} />
      {!progress && <p class="read">Answer in your own words, and then tick the points that you covered.</p>}
      {prompt && progress && !todaysAnswer && (
        <ExplainQuestion
          key={prompt.id}
          {...{ prompt, skip, ...progress }}
          conceptName={concept.name}
          onGraded={(event) => void write([event])}
          aside={
            <Button variant="quiet" onClick={() => toggleSuspension(prompt.id, isSuspended)}>
              {isSuspended ? 'Unsuspend' : 'Suspend'}
            </Button>
          }
        />
      )}
      {prompt && todaysAnswer && (
        <>
          <TodaysAnswer key={prompt.id} prompt={prompt} answer={todaysAnswer} />
          <StudyFooter secondary={skip} isCentred={!skip}>
            <Button variant="go" href={href(conceptPath)} returns>
              Done
            </Button>
          </StudyFooter>
        </>
      )}
    </StudyFrame>
  );
}

async function readWithUnsavedAnswers(
  services: Services,
  ids: readonly string[],
): ReturnType<typeof readPromptProgress> {
  const answers = services.journal.entries().filter(({ events }) => events[0]?.kind === 'explanationGraded');
  const simulated = await simulateWrites(services, answers);
  return simulated.ok ? readPromptProgress({ ...services, progress: simulated.value.progress }, ids) : simulated;
}

/** A prompt is asked once a day, because a second answer would only repeat the points. */
function TodaysAnswer({ prompt, answer }: { readonly prompt: ExplainPrompt; readonly answer: CardRow }): VNode {
  const missed = answer.missedPoints ?? [];
  const headingRef = useFocus<HTMLHeadingElement>();
  const { points, lessonPath } = prompt;
  const coveredCount = points.filter(({ id }) => !missed.includes(id)).length;
  return (
    <CardSurface kicker="Today’s answer">
      <h2 ref={headingRef} tabIndex={-1}>
        You covered {coveredCount} of {formatCount(points.length, 'point')}
      </h2>
      <Prose as="p" class="quiet" text={prompt.prompt} />
      <PointsList points={points} missed={missed} />
      <p>
        <a href={href(lessonPath)}>See the section</a>
      </p>
    </CardSurface>
  );
}
