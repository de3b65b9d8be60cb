import type { ComponentChildren } from 'preact';
import { counted } from '#base/plural.ts';
import { PASS_RIGHT } from '#study/assessment/check-result.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import type { Track } from '#content/track.ts';
import { Prose } from '#view/figures/prose.tsx';
import { attemptDay } from '#study/progress/course/attempt-day.ts';
import { moduleState } from '#study/progress/course/module-state.ts';
import { finishingPass, isListed } from '#study/progress/course/standing.ts';
import { activeDays } from '#study/planner/recent-days.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { confidenceWords } from '#view/features/item/confidence-labels.ts';
import { CheckRing } from '#view/features/modules/check-ring.tsx';
import { FoldRow, Rows } from '#view/features/page/collapsible-row.tsx';
import { datedWords } from '#view/features/formatting/format-date.ts';
import styles from './course-record.module.css';
import { ModuleCards } from './module-cards.tsx';
import type { YouState } from './progress-model.ts';
import { calibrationVerdict, courseWords, FINISHED, levelsNote, readingWords, shareWords } from './progress-text.ts';

interface CourseRecordProps {
  readonly index: TrackIndex;
  readonly track: Track;
  readonly state: YouState;
  /** The learner's name, which may be empty. */
  readonly name: string;
  /** What only the screen offers. */
  readonly children?: ComponentChildren;
}

/** What the learner has done in the course, on a screen and on paper. Once every check is passed, it is also the course's ending. */
export function CourseRecord({ index, track, state, name, children }: CourseRecordProps) {
  const { modules } = index;
  const { sections, today, isCoursePassed } = state;
  const [title, words] = isCoursePassed ? [FINISHED, readingWords(modules, sections)] : courseWords(modules, state);
  const pass = finishingPass(state);
  const now = useServices().clock.now();
  const date = pass ? attemptDay(pass, state, now.offset) : today;
  const days = activeDays(state.days, date).map(({ day }) => day);
  return (
    <article class={styles.record}>
      <div class={styles.head}>
        <div class={styles.emblems} aria-hidden>
          {modules
            .filter(({ items }) => items > 0)
            .map((module) => (
              <span key={module.id} data-hue={module.hue}>
                <CheckRing state={moduleState(module, state)} />
              </span>
            ))}
        </div>
        <p class="kicker">{isCoursePassed ? `${index.title} · ${track.path.end}` : index.title}</p>
        <h2>{title}</h2>
        <p class="read">{words}</p>
        <p class="quiet">
          {name.trim() && <strong dir="auto">{name}</strong>}
          {datedWords(date)}
          {days.length > 1 && `, after ${counted(days.length, 'day')} of study since ${datedWords(Math.min(...days))}`}
        </p>
        {pass && (
          <a class="quiet" href={href(`/check/${pass.module}/#${pass.attempt}`)} data-print="no">
            {pass.result?.right} of {pass.result?.of} in check {pass.module}: see your answers
          </a>
        )}
      </div>
      <div class={`stack loose ${styles.whole}`}>
        <ModuleCards index={index} standing={state} levels={state.levels} />
        <p class="quiet">{levelsNote(state.levels)}</p>
        <Checks state={state} modules={modules} />
      </div>
      {children}
      {isCoursePassed && <Closing track={track} />}
      <p class={`quiet ${styles.whole}`}>
        This record is self-assessed. The checks were taken on the learner’s own device, without supervision and with as
        many attempts as the learner liked, and nobody has verified the name or the results.
        {date !== today && ` Sections and levels are shown as of ${datedWords(today)}.`}
      </p>
    </article>
  );
}

/** Every attempt, the latest first, and how often the learner was right at each confidence. */
function Checks({ state, modules }: { readonly state: YouState; readonly modules: readonly ModuleSummary[] }) {
  const now = useServices().clock.now();
  const attempts = state.checks.filter(isListed).reverse();
  const printed = attemptsOnPaper(attempts, modules);
  const answered = state.calibration.filter(({ of }) => of > 0);
  return (
    <Rows>
      {attempts.length > 0 && (
        <FoldRow title="Checks" end={counted(attempts.length, 'attempt')}>
          <div class={`lines ${styles.attempts}`}>
            {attempts.map((check) => (
              <div key={check.attempt} data-print={printed.includes(check) ? undefined : 'no'}>
                <LinkRow href={href(`/check/${check.module}/${check.result ? `#${check.attempt}` : ''}`)}>
                  <span>{modules.find(({ id }) => id === check.module)?.title ?? check.module} </span>
                  <span class="quiet">
                    {resultWords(check, state.open.get(check.module) === check)} ·{' '}
                    {datedWords(attemptDay(check, state, now.offset))}
                  </span>
                </LinkRow>
              </div>
            ))}
          </div>
          {printed.length < attempts.length && (
            <p class={`quiet ${styles.onPaper}`}>
              Shows your first passing attempt at each check, or your latest if you haven’t passed.
            </p>
          )}
        </FoldRow>
      )}
      {answered.length > 0 && (
        <FoldRow title="Confidence and accuracy">
          <div class={`stack ${styles.confidence}`}>
            {answered.map((each) => (
              <p key={each.confidence}>
                {confidenceWords[each.confidence]}: {shareWords(each)}.{' '}
                <span class="quiet" data-print="no">
                  {calibrationVerdict(each)}
                </span>
              </p>
            ))}
          </div>
        </FoldRow>
      )}
    </Rows>
  );
}

const MOST_PRINTED_ATTEMPTS = 5;

/** One sheet cannot list any number of attempts. They are given with the latest first. */
function attemptsOnPaper(attempts: readonly CheckRow[], modules: readonly ModuleSummary[]): readonly CheckRow[] {
  if (attempts.length <= MOST_PRINTED_ATTEMPTS) return attempts;
  return modules.flatMap(({ id }) => {
    const own = attempts.filter(({ module }) => module === id);
    return own.findLast(({ result }) => result?.passed) ?? own.slice(0, 1);
  });
}

function resultWords({ result, answers, items }: CheckRow, isOpen: boolean): string {
  if (result === null) return `${isOpen ? 'open' : 'left'}, ${answers.length} of ${items.length} answered`;
  const score = `${result.right} of ${result.of}`;
  if (result.passed) return `${score}, passed`;
  return `${score}, not passed yet${result.right >= PASS_RIGHT ? ': one objective had no correct answer' : ''}`;
}

function Closing({ track: { quote, leadsTo } }: { readonly track: Track }) {
  return (
    <>
      {quote && (
        <blockquote class={styles.quote} data-print="no">
          <p>{quote.text}</p>
          <footer class="quiet">{quote.by}</footer>
        </blockquote>
      )}
      {leadsTo.length > 0 && (
        <section class={`stack ${styles.tracks}`} data-print="no">
          <h2>Next steps</h2>
          <ul>
            {leadsTo
              .toSorted((one, other) => Number(other.isOnPath) - Number(one.isOnPath))
              .map(({ id, name, text }) => (
                <li key={id}>
                  <h3>{name}</h3>
                  <Prose as="p" class="quiet" text={text} />
                </li>
              ))}
          </ul>
        </section>
      )}
    </>
  );
}
