import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import { type ConceptLevel, type ConceptLevels, isRecallLow } from '#study/progress/memory/concept-level.ts';
import { computeModuleState, type ModuleState } from '#study/progress/course/module-state.ts';
import { getCourseStepPath, type CourseStep } from '#study/progress/course/next-step.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { LevelMeter } from '#view/features/memory/level-meter.tsx';
import { formatRecentRecall } from '#view/features/memory/memory-labels.ts';
import styles from './module-cards.module.css';

interface ModuleCardsProps {
  readonly index: TrackIndex;
  readonly standing: Standing;
  /** `null` if the course's cards aren't on this device. */
  readonly levels: ConceptLevels | null;
  /** The learner's next step, which is shown on its module's card. */
  readonly upNext?: CourseStep | null;
}

/** One card for each module, with its sections, its check and the level of each key concept. */
export function ModuleCards({ index: { modules, keyConcepts }, standing, levels, upNext }: ModuleCardsProps): VNode {
  return (
    <ul class={styles.modules} aria-label="Modules">
      {modules.map((module) => {
        const moduleState = computeModuleState(module, standing);
        const concepts = keyConcepts.filter((concept) => concept.module === module.id);
        const isUntouched =
          moduleState.state === 'new' &&
          !moduleState.best &&
          !standing.open.has(module.id) &&
          !concepts.some(({ id }) => levels?.has(id));
        return (
          <li key={module.id} class={styles.card} data-hue={module.hue}>
            <ModuleHeader
              {...{ state: moduleState, standing, isUntouched }}
              isCurrent={upNext?.module.id === module.id}
            />
            {isUntouched && concepts.length > 0 && (
              <p class={`quiet ${styles.names}`}>{concepts.map(({ name }) => name).join(', ')}</p>
            )}
            {concepts.length > 0 && (
              <ul class={`lines ${styles.concepts}`} aria-label={`Key concepts of ${module.id}`}>
                {concepts.map(({ id, name }) => (
                  <li key={id}>
                    <a href={href(getConceptPath(id, levels?.get(id)))} data-started={levels?.has(id) || undefined}>
                      <div class={styles.name}>
                        <b>{name} </b>
                        <RecallCount level={levels?.get(id)} />
                      </div>
                      {levels && <LevelMeter level={levels.get(id)} />}
                    </a>
                  </li>
                ))}
              </ul>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Returns the path of a concept's page. If the concept has a level, it points to the explanation of that level. */
const getConceptPath = (id: string, level: ConceptLevel | undefined): string =>
  `/concepts/${id}/${level ? '#your-memory' : ''}`;

/**
 * Shows how well the concept's cards were recalled recently. Only a low count is highlighted, so weak concepts stand
 * out.
 */
function RecallCount({ level }: { readonly level: ConceptLevel | undefined }): VNode | null {
  const recallText = formatRecentRecall(level);
  if (!level || !recallText) return null;
  return <small data-low={isRecallLow(level) || undefined}>{recallText} </small>;
}

interface ModuleHeaderProps {
  readonly state: ModuleState;
  readonly standing: Standing;
  /** Whether the learner hasn't started the module's sections, check or key concepts. */
  readonly isUntouched: boolean;
  /** Whether to show the module's next step as the learner's next step. */
  readonly isCurrent: boolean;
}

/** `covered` means that the section is unread, but the module's check has been passed. */
type SectionMark = 'read' | 'skipped' | 'covered' | 'new';

/** The top of a module's card. It links to the module's next step, or to its page if there's none. */
function ModuleHeader({ state, standing, isUntouched, isCurrent }: ModuleHeaderProps): VNode {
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
      <span class={styles.bar} aria-hidden>
        {marks.map((mark, index) => (
          <i key={index} data-mark={mark} />
        ))}
      </span>
      <span class={`quiet ${styles.facts}`}>
        <span>{formatSectionProgress(state)} </span>
        {isUntouched ? <span>Not started </span> : <CheckScore state={state} isOpen={standing.open.has(module.id)} />}
        {isPassed && lastResult && !lastResult.passed && (
          <b class={styles.note}>{`Latest attempt: ${lastResult.right} of ${lastResult.of} `}</b>
        )}
        {unreadLabels.length > 0 && <span class={styles.note}>{unreadLabels.join(' · ')} </span>}
        {isCurrent && nextStep && (
          <span class={`kicker ${styles.note}`}>
            Next: {nextStep.kind === 'section' ? nextStep.section.title : 'the check'}
          </span>
        )}
      </span>
    </a>
  );
}

function formatSectionProgress({ module, done, minutesLeft }: ModuleState): string {
  if (module.status === 'outline') return 'Concepts and cards only';
  const sectionTotal = formatCount(module.sections.length, 'section');
  return done > 0 ? `${done} of ${sectionTotal}` : `${sectionTotal} · ${minutesLeft} min`;
}

function CheckScore({
  state: { module, best, isPassed },
  isOpen,
}: {
  readonly state: ModuleState;
  readonly isOpen: boolean;
}): VNode | null {
  if (module.items === 0) return null;
  if (!best) return <span>{isOpen ? 'Check in progress' : 'Check not taken yet'} </span>;
  return (
    <b class={isPassed ? styles.passed : undefined}>
      {isPassed && <Icon name="check" />}
      {`Check ${isPassed ? 'passed' : 'not passed yet'}: ${best.right} of ${best.of} `}
    </b>
  );
}
