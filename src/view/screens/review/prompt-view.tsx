import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { ok } from '#base/result.ts';
import type { ExplainPromptSummary } from '#content/reference/explain-prompt.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { ExplainQuestion } from '#view/features/explain/explain-question.tsx';
import { readPromptProgress } from '#view/features/explain/read-prompt-progress.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import type { ReviewEndProps } from './review-end.tsx';

interface PromptViewProps extends ReviewEndProps {
  readonly onRemoved: (message: string) => void;
  readonly prompt: ExplainPromptSummary;
}

/** Asks one of the review's own-words prompts. Answering, postponing and suspending it are steps that Undo takes back. */
export function PromptView({
  prompt: { id, concept },
  model,
  review,
  modules,
  onRemoved,
}: PromptViewProps): VNode | null {
  const { clock } = useServices();
  const { value, isLoaded, error, retry } = useProgress(
    async (services) => {
      const [prompts, result] = await Promise.all([services.content.prompts(), readPromptProgress(services, [id])]);
      if (!result.ok) return result;
      const prompt = prompts.find((candidate) => candidate.id === id);
      const [progress] = result.value;
      return ok(prompt && progress && { prompt, ...progress });
    },
    { kinds: ['card'] },
  );
  useLayoutEffect(model.holdPrompt, []);
  const isAnsweredElsewhere = value !== undefined && value.preview.row?.lastDay === value.preview.today;
  useLayoutEffect(() => {
    if (isAnsweredElsewhere) void model.reloadSummary();
  }, [isAnsweredElsewhere]);
  // The last card may have left the page scrolled down.
  useLayoutEffect(() => scrollTo(0, 0), []);
  const goal = review.collection.deck.masteryGoals.find((candidate) => candidate.id === concept);
  const remove = async (event: EventBody, message: string): Promise<void> => {
    if (await model.saveStep(event, [{ kind: 'cardResumed', card: id }])) onRemoved(message);
  };
  const postpone = () => remove({ kind: 'cardBuried', card: id, until: toStudyDay(clock.now()) + 1 }, 'Postponed.');
  const suspend = () =>
    remove({ kind: 'cardSuspended', card: id }, `Suspended. You can unsuspend it from ${goal?.name}’s page.`);
  if (!isLoaded) return null;
  if (!value) {
    return (
      <>
        <StorageNotice error={error} onRetry={retry} />
        {!error && <p class="read">Today’s concept to explain isn’t on this device yet. Go online to download it.</p>}
        <StudyFooter isCentred>
          <Button onClick={() => void postpone()}>Not today</Button>
        </StudyFooter>
      </>
    );
  }
  return (
    <ExplainQuestion
      {...value}
      conceptName={goal?.name ?? ''}
      hue={modules.find((module) => module.id === goal?.module)?.hue}
      onGraded={(event) => void model.saveStep(event)}
      skip={<FooterAction onClick={() => void postpone()}>Not today</FooterAction>}
      aside={
        <Button variant="quiet" onClick={() => void suspend()}>
          Suspend
        </Button>
      }
    />
  );
}
