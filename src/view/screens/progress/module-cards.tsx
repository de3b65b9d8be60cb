import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import type { ConceptMastery } from '#study/progress/mastery/mastery.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { computeModuleState, type ModuleState } from '#study/progress/course/module-state.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { MasteryRow } from '#view/features/mastery/mastery-row.tsx';
import styles from './module-cards.module.css';

interface ModuleCardsProps {
  readonly index: TrackIndex;
  readonly standing: Standing;
  /** Without it, or if it lacks a concept, that concept is only listed by name. */
  readonly progress: { readonly masteries: readonly ConceptMastery[]; readonly today: StudyDay } | undefined;
  /** Whether a module that hasn't been started takes one line, unless the cards are side by side. */
  readonly isCompact?: true;
}

/** One card for each module, with its sections, its check and a row for each key concept. */
export function ModuleCards({
  index: { modules, keyConcepts },
  standing,
  progress,
  isCompact,
}: ModuleCardsProps): VNode {
  const masteries = progress?.masteries ?? [];
  return (
    <ul class={styles.modules} aria-label="Modules">
      {modules.map((module) => {
        const state = computeModuleState(module, standing);
        const concepts = keyConcepts.filter((concept) => concept.module === module.id);
        const isUntouched =
          state.state === 'new' &&
          !state.best &&
          !standing.openAttempts.has(module.id) &&
          !masteries.some((mastery) => mastery.concept.module === module.id && hasResult(mastery));
        return (
          <li
            key={module.id}
            class={styles.card}
            data-hue={module.hue}
            data-folded={isUntouched ? isCompact : undefined}
          >
            <ModuleHeader state={state} standing={standing} isUntouched={isUntouched} />
            {concepts.length > 0 && (
              <ul class={`lines ${styles.concepts}`} aria-label={`Key concepts of ${module.id}`}>
                {concepts.map(({ id, name }) => {
                  const mastery = masteries.find(({ concept }) => concept.id === id);
                  return (
                    <li key={id}>
                      {progress && mastery ? (
                        <MasteryRow mastery={mastery} />
                      ) : (
                        <a class={styles.name} href={href(`/concepts/${id}/`)}>
                          {name}
                        </a>
                      )}
                    </li>
                  );
                })}
              </ul>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/**
 * Whether a part is done or a quiz was taken. Merely being started isn't enough to unfold a concept's module, because
 * an earlier module can teach one of its sections or cards.
 */
const hasResult = ({ parts }: ConceptMastery): boolean =>
  parts.some(({ kind, isStarted, isDone }) => isDone || (kind === 'quiz' && isStarted));

interface ModuleHeaderProps {
  readonly state: ModuleState;
  readonly standing: Standing;
  /** Whether the learner hasn't started the module's sections or check, and its key concepts have no results. */
  readonly isUntouched: boolean;
}

/** `covered` means that the section is unread, but the module's check has been passed. */
type SectionMark = 'read' | 'skipped' | 'covered' | 'new';

/** The top of a module's card. It links to the module's next step, or to its page if there's none. */
function ModuleHeader({ state, standing, isUntouched }: ModuleHeaderProps): VNode {
  const { module, isPassed, next: nextStep } = state;
  const lastResult = findLastCheckResult(module.id, standing);
  const marks = module.sections.map(({ id }): SectionMark => {
    const row = standing.sections.find(({ section }) => section === id);
    if (row?.isRead) return row.isSkipped ? 'skipped' : 'read';
    return isPassed ? 'covered' : 'new';
  });
  const formatMarkCount = (mark: SectionMark, label: string): readonly string[] =>
    marks.includes(mark) ? [`${marks.filter((sectionMark) => sectionMark === mark).length} ${label}`] : [];
  const unreadLabels = [
    ...formatMarkCount('skipped', 'skipped'),
    ...formatMarkCount('covered', 'covered by the check'),
  ];
  return (
    <a class={styles.head} href={href(nextStep ? getCourseStepPath(nextStep) : `/learn/${module.id}/`)}>
      <h3>
        <span>{module.id}</span> {module.title}{' '}
      </h3>
      {!isUntouched && marks.includes('new') && (
        <span class={styles.bar} aria-hidden>
          {marks.map((mark, index) => (
            <i key={index} data-mark={mark} />
          ))}
        </span>
      )}
      {isUntouched ? (
        <span class="quiet">{formatSectionProgress(state)} </span>
      ) : (
        <span class={`quiet ${styles.facts}`}>
          <span>{formatSectionProgress(state)} </span>
          <CheckScore state={state} isOpen={standing.openAttempts.has(module.id)} />
          {isPassed && lastResult && !lastResult.passed && (
            <b class={styles.note}>{`Latest attempt: ${lastResult.right} of ${lastResult.of} `}</b>
          )}
          {unreadLabels.length > 0 && <span class={styles.note}>{unreadLabels.join(' · ')} </span>}
        </span>
      )}
    </a>
  );
}

const formatSectionProgress = ({ module, done }: ModuleState): string =>
  module.status === 'outline'
    ? 'Concepts and cards only'
    : `${done} of ${formatCount(module.sections.length, 'section')}`;

function CheckScore({
  state: { module, best, isPassed },
  isOpen,
}: {
  readonly state: ModuleState;
  readonly isOpen: boolean;
}): VNode | null {
  if (module.checkItemCount === 0) return null;
  if (!best) return <span>{isOpen ? 'Check in progress' : 'Check not taken yet'} </span>;
  return (
    <b class={isPassed ? styles.passed : undefined}>
      {isPassed && <Icon name="check" />}
      {`Check ${isPassed ? 'passed' : 'not passed yet'}: ${best.right} of ${best.of} `}
    </b>
  );
}
