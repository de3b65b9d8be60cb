import { formatCount } from '#base/plural.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { selectMainStepItems } from '#study/assessment/main-items.ts';
import { dedupeTwins } from '#study/assessment/twins.ts';
import { canStillPass, MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import type { CheckBank, ModuleSummary } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import { CAME_FROM, href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { DrillsUnavailable } from '#view/features/item/drills-unavailable.tsx';
import { ConceptTile } from '#view/features/modules/concept-tile.tsx';
import styles from '#view/features/page/tile-grid.module.css';
import { findOpenAttempt } from '#study/assessment/attempt.ts';
import { AttemptHistory } from '../attempt-history.tsx';
import type { AttemptModel } from '../attempt-model.ts';

interface CheckStartProps {
  readonly bank: CheckBank;
  /** The module's sections that the learner hasn't read. */
  readonly unreadSections: ModuleSummary['sections'];
  readonly hasRevisionSheet: boolean;
  readonly model: AttemptModel;
}

/** A check's start page. It explains the rules, and lists the key concepts, the objectives and previous attempts. */
export function CheckStart({ bank, unreadSections, hasRevisionSheet, model }: CheckStartProps) {
  const { attempts } = model.state.value;
  const loadedAttempts = attempts ?? [];
  const openAttempt = findOpenAttempt(loadedAttempts);
  // An attempt with no answers isn't shown as being in progress. Start still resumes it, with the same questions and
  // anything that was typed into the first one.
  const attemptInProgress = openAttempt?.answers.length ? openAttempt : undefined;
  const finishedAttempts = loadedAttempts.filter(({ result }) => result !== null);
  const startLabel = finishedAttempts.length > 0 ? 'New attempt' : 'Start';
  const hasPassed = finishedAttempts.some(({ result }) => result?.passed);
  // If this is true, "New attempt" becomes the main button instead of "Continue".
  const isPassOutOfReach = attemptInProgress !== undefined && !canStillPass(attemptInProgress);
  // The attempt's next question is a drill, and the drills failed to load.
  const isBlockedByDrills = attemptInProgress !== undefined && !model.canResume(attemptInProgress);
  // An attempt never has both twins of a pair, so each pair counts once.
  const questionCount = Math.min(ITEMS_PER_CHECK, dedupeTwins(selectMainStepItems(bank)).length);
  const { navigation } = useServices();
  return (
    <>
      <div class="stack tight">
        {hasPassed && <p class="kicker">Passed</p>}
        <h2>{bank.module.title}</h2>
        <p>
          {attemptInProgress
            ? `Check in progress: ${attemptInProgress.answers.length} of ${attemptInProgress.items.length} answered.`
            : `Get ${MIN_CORRECT_TO_PASS} of ${questionCount} right to pass. There’s no time limit.`}
          {isPassOutOfReach &&
            ` You can no longer reach ${MIN_CORRECT_TO_PASS} correct answers, but you can start a new attempt.`}
        </p>
      </div>
      <ul class={styles.beside} aria-label="Key concepts">
        {bank.conceptTiles.map((concept) => (
          <li key={concept.id}>
            <ConceptTile concept={concept} onClick={() => navigation.setNextEntryState(CAME_FROM, 'check')} />
          </li>
        ))}
      </ul>
      {isBlockedByDrills && <DrillsUnavailable />}
      <Sheet tone="list">
        {hasRevisionSheet && !attemptInProgress && (
          <LinkRow href={href(`/revise/${bank.module.id}/`)} end={hasPassed ? undefined : 'read it first'}>
            Revision sheet
          </LinkRow>
        )}
        <Objectives bank={bank} />
        {!attemptInProgress && !hasPassed && unreadSections[0] && (
          <Disclosure summary={`It covers ${formatCount(unreadSections.length, 'unread section')}`}>
            <p>
              If you pass, you can skip {unreadSections.length === 1 ? 'it' : 'them'}. If you don’t, the result lists
              what to read.
            </p>
            <Button href={href(`/learn/${bank.module.id}/${unreadSections[0].id}/`)}>
              Read “{unreadSections[0].title}”
            </Button>
          </Disclosure>
        )}
      </Sheet>
      <AttemptHistory model={model} />
      <Footer isOneRow hint="You can stop and continue later">
        <div class="buttons even">
          {attemptInProgress && (
            <Button variant={isPassOutOfReach ? 'go' : 'plain'} onClick={model.requestNewAttempt}>
              New attempt
            </Button>
          )}
          <Button
            variant={isPassOutOfReach ? 'plain' : 'go'}
            isDisabled={attempts === null || isBlockedByDrills}
            onClick={model.resumeOrBegin}
          >
            {attemptInProgress ? 'Continue' : startLabel}
          </Button>
        </div>
      </Footer>
    </>
  );
}

const Objectives = ({ bank }: { readonly bank: CheckBank }) => (
  <Disclosure summary={bank.objectives.length > 0 ? 'What it tests' : 'How it works'}>
    {bank.objectives.length > 0 && (
      <>
        <p>It tests whether you can</p>
        <ul class="bullets">
          {bank.objectives.map(({ id, text }) => (
            <Prose as="li" key={id} text={text} />
          ))}
        </ul>
      </>
    )}
    <p class="quiet">
      You also say how sure you are of each answer. This doesn’t affect your score, but it shows where you’re
      overconfident.
    </p>
  </Disclosure>
);
