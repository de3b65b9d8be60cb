import { useLayoutEffect, useRef } from 'preact/hooks';
import { calibration, type Calibration } from '#assessment/calibration.ts';
import { PASS_RIGHT, type CheckResult } from '#assessment/check-result.ts';
import { counted } from '#base/counted.ts';
import type { CheckBank, ModuleSummary } from '#content/compiled.ts';
import { confidenceWords } from '#features/item/confidence-words.ts';
import { Prose } from '#figures/prose.tsx';
import type { CheckRow } from '#progress/rows.ts';
import { href, type EntryKey } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import { Icon } from '#ui/styles/icon.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Milestone } from '#ui/layout/milestone.tsx';
import { Notice } from '#ui/layout/notice.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { pathOfParagraph } from '#features/reading/paragraph-path.ts';
import { AnswerList } from './answer-list.tsx';
import { confidenceCounts, rereadAfter, resultOf, type Reread } from '#assessment/check-attempt.ts';
import type { CheckModel } from './check-model.ts';
import styles from './check-screen.module.css';
import { resultWords, retryWords, testedOutWords } from './result-words.ts';

interface AttemptResultProps {
  readonly bank: CheckBank;
  /** The next module whose check is not passed yet. */
  readonly next: ModuleSummary | undefined;
  /** The sections of the module that the learner has not read. */
  readonly unread: ModuleSummary['sections'];
  readonly model: CheckModel;
  readonly attempt: CheckRow;
}

/** With this many right answers, the sections that were not missed can be skipped. */
const NEAR_MISS_RIGHT = PASS_RIGHT - 2;

/** Is set while the learner looks up a miss. On their return, the app takes them to where they were in the list. */
const IS_LOOKING_UP: EntryKey<boolean> = { name: 'isLookingUp', isInMemory: true };

/** The result of an attempt: the score, what was misjudged, what to read, and every question with its answer. */
export function AttemptResult({ bank, next, unread, model, attempt }: AttemptResultProps) {
  const { navigation } = useServices();
  const heading = useRef<HTMLHeadingElement>(null);
  const result = resultOf(attempt, bank);
  const isPassed = result.passed;
  const done = attempt.answers.map(({ isRight }) => isRight);
  const verdict = result.right === result.of ? 'A perfect score' : 'Passed';
  const pages = rereadAfter(attempt, bank);
  // A section that is new to the learner opens at its beginning, and these are listed in the order of the course.
  const newPages = unread.flatMap(({ id }) =>
    pages.filter(({ paragraph }) => paragraph.startsWith(`${id}#`)).map((page) => ({ ...page, paragraph: id })),
  );
  const needless = unread.map(({ id }) => id).filter((id) => newPages.every(({ paragraph }) => paragraph !== id));
  const shortList =
    result.right >= NEAR_MISS_RIGHT && newPages[0] && needless.length > 0
      ? {
          count: newPages.length,
          path: `/learn/${bank.module.id}/${newPages[0].paragraph}/`,
          onChoose: () => model.markKnown(needless),
        }
      : null;
  const retries = model.missedItems(attempt).length;
  useLayoutEffect(() => {
    if (navigation.entryState(IS_LOOKING_UP)) return navigation.setEntryState(IS_LOOKING_UP, false);
    window.scrollTo(0, 0);
    heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <>
      <Milestone
        ring={{
          nodes: done.map((isLit) => ({ isLit })),
          centre: isPassed ? { seal: bank.module.id } : { count: String(result.right), unit: `of ${result.of}` },
        }}
        title={`${isPassed ? verdict : 'Not yet'}: ${result.right} of ${result.of}`}
        headingRef={heading}
      >
        {resultWords(attempt.answers, isPassed, newPages.length)}
      </Milestone>
      {isPassed && unread.length > 0 && (
        <Notice>
          {testedOutWords(bank.module.id, unread)} <a href={href(`/cards/?module=${bank.module.id}`)}>See its cards</a>
        </Notice>
      )}
      {!isPassed && (
        <Missed heading={shortList ? 'Your reading list' : 'Worth reading first'} bank={bank} pages={newPages} />
      )}
      <AnswerList model={model} attempt={attempt} onLookUp={() => navigation.setEntryState(IS_LOOKING_UP, true)} />
      <div class={`buttons ${styles.after}`}>
        {retries > 0 && (
          <Button variant="quiet" href={`#${attempt.attempt}/retry`}>
            {retryWords(retries)}
          </Button>
        )}
        <Button variant="quiet" onClick={model.begin}>
          Take it again
        </Button>
      </div>
      {isPassed && <Missed heading="Worth reading" bank={bank} pages={newPages} />}
      <Sheet tone="list">
        <Objectives bank={bank} result={result} isOpen={!isPassed && result.right >= PASS_RIGHT} />
        <Disclosure summary="Your confidence">
          <ul class="bullets">
            {calibration(confidenceCounts(attempt.answers))
              .filter(({ of }) => of > 0)
              .map((each) => (
                <li key={each.confidence}>{calibrationWords(each)}</li>
              ))}
          </ul>
        </Disclosure>
      </Sheet>
      {isPassed ? (
        <AfterPass next={next} hasTestedOut={unread.length > 0} />
      ) : (
        <AfterFail attempt={attempt.attempt} shortList={shortList} />
      )}
    </>
  );
}

interface ObjectivesProps {
  readonly bank: CheckBank;
  readonly result: CheckResult;
  readonly isOpen: boolean;
}

function Objectives({ bank, result, isOpen }: ObjectivesProps) {
  const textOf = new Map(bank.objectives.map(({ id, text }) => [id, text]));
  return (
    <Disclosure summary="By objective" isOpen={isOpen}>
      <ul class={`stack roomy ${styles.objectives}`}>
        {result.objectives.map(({ objective, right, of }) => (
          <li key={objective} data-right={howMany(right, of)}>
            {right > 0 && right < of ? (
              <span class={styles.some} aria-hidden="true" />
            ) : (
              <Icon name={right === of ? 'check' : 'cross'} />
            )}
            <Prose as="span" text={textOf.get(objective) ?? objective} />
            <span class="quiet end">
              {right} of {of}
            </span>
          </li>
        ))}
      </ul>
    </Disclosure>
  );
}

/**
 * An objective makes the learner fail the check only if none of its questions was answered correctly, so only then is
 * it shown as failed.
 */
function howMany(right: number, of: number): 'all' | 'some' | 'none' {
  if (right === of) return 'all';
  return right > 0 ? 'some' : 'none';
}

interface MissedProps {
  readonly heading: string;
  readonly bank: CheckBank;
  readonly pages: readonly Reread[];
}

function Missed({ heading, bank, pages }: MissedProps) {
  if (pages.length === 0) return null;
  return (
    <section class="stack">
      <h3>{heading}</h3>
      <Sheet tone="list">
        {pages.map(({ title, paragraph, missed }) => (
          <LinkRow key={title} href={href(pathOfParagraph(paragraph, bank.module.id))} end={`${missed} missed`}>
            {title}
          </LinkRow>
        ))}
      </Sheet>
    </section>
  );
}

/** Says how well the learner's confidence matched the results. */
function calibrationWords({ confidence, right, of, verdict }: Calibration): string {
  const result = `${confidenceWords[confidence]}: ${right} of ${of} right.`;
  switch (verdict) {
    case 'too-confident':
      return `${result} ${confidence === 'sure' ? 'You were overconfident.' : 'You were right less often than you thought.'}`;
    case 'too-modest':
      return `${result} You know more than you think.`;
    case 'as-expected':
      return `${result} Your confidence matched your results.`;
    case 'too-few-answers':
      return result;
  }
}

interface AfterPassProps {
  /** The next module whose check is not passed yet. */
  readonly next: ModuleSummary | undefined;
  /** Whether the learner passed without reading everything, and may want to skip the next module too. */
  readonly hasTestedOut: boolean;
}

function AfterPass({ next, hasTestedOut }: AfterPassProps) {
  return (
    <Foot>
      <Button variant="go" href={href(next ? `/learn/${next.id}/` : '/you/finished/')}>
        {next ? `Go on to module ${next.id}` : 'See where you stand'}
      </Button>
      {next && hasTestedOut && <Button href={href(`/check/${next.id}/`)}>Know that too? Take check {next.id}</Button>}
    </Foot>
  );
}

interface AfterFailProps {
  readonly attempt: string;
  /** The few sections that are left to read after a near miss, or `null`. */
  readonly shortList: { readonly count: number; readonly path: string; readonly onChoose: () => void } | null;
}

function AfterFail({ attempt, shortList }: AfterFailProps) {
  return (
    <Foot>
      {shortList && (
        <Button variant="go" href={href(shortList.path)} onClick={shortList.onChoose}>
          Read {counted(shortList.count, 'section')} and skip the rest
        </Button>
      )}
      <Button variant={shortList ? 'plain' : 'go'} href={`#${attempt}/answers`}>
        Go through your answers
      </Button>
    </Foot>
  );
}
