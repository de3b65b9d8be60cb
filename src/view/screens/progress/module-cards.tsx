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
  /** A step that its module's card should name. */
  readonly upNext?: CourseStep | null;
}

/** One card for each module, with its sections, its check and the level of each key concept. */
export function ModuleCards({ index: { modules, keyConcepts }, standing, levels, upNext }: ModuleCardsProps): VNode {
  return (
    <ul class={styles.modules} aria-label="Modules">
      {modules.map((module) => {
        const state = computeModuleState(module, standing);
        const concepts = keyConcepts.filter((concept) => concept.module === module.id);
        const isUntouched =
          state.state === 'new' &&
          !state.best &&
          !standing.open.has(module.id) &&
          !concepts.some(({ id }) => levels?.has(id));
        return (
          <li key={module.id} class={styles.card} data-hue={module.hue}>
            <ModuleHead {...{ state, standing, isUntouched }} isCurrent={upNext?.module.id === module.id} />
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

/** A concept that has a level opens at the explanation of that level. */
const getConceptPath = (id: string, level: ConceptLevel | undefined): string =>
  `/concepts/${id}/${level ? '#your-memory' : ''}`;

/** Every count is quiet except a low one, so that the weak concept is the one that stands out. */
function RecallCount({ level }: { readonly level: ConceptLevel | undefined }): VNode | null {
  const count = formatRecentRecall(level);
  if (!level || !count) return null;
  return <small data-low={isRecallLow(level) || undefined}>{count} </small>;
}

interface HeadProps {
  readonly state: ModuleState;
  readonly standing: Standing;
  readonly isUntouched: boolean;
  readonly isCurrent: boolean;
}

type Mark = 'read' | 'skipped' | 'covered' | 'new';

/** It leads to whatever comes next in the module. */
function ModuleHead({ state, standing, isUntouched, isCurrent }: HeadProps): VNode {
  const { module, isPassed, next } = state;
  const last = findLastCheckResult(module.id, standing);
  const marks = module.sections.map(({ id }): Mark => {
    const row = standing.sections.find(({ section }) => section === id);
    if (row?.isRead) return row.isSkipped ? 'skipped' : 'read';
    return isPassed ? 'covered' : 'new';
  });
  const count = (mark: Mark, words: string): readonly string[] =>
    marks.includes(mark) ? [`${marks.filter((each) => each === mark).length} ${words}`] : [];
  const unread = [...count('skipped', 'skipped'), ...count('covered', 'covered by the check')];
  return (
    <a class={styles.head} href={href(next ? getCourseStepPath(next) : `/learn/${module.id}/`)}>
      <h3>
        <span>{module.id}</span> {module.title}{' '}
      </h3>
      <span class={styles.bar} aria-hidden>
        {marks.map((mark, index) => (
          <i key={index} data-mark={mark} />
        ))}
      </span>
      <span class={`quiet ${styles.facts}`}>
        <span>{sectionWords(state)} </span>
        {isUntouched ? <span>Not started </span> : <CheckScore state={state} isOpen={standing.open.has(module.id)} />}
        {isPassed && last && !last.passed && (
          <b class={styles.note}>{`Latest attempt: ${last.right} of ${last.of} `}</b>
        )}
        {unread.length > 0 && <span class={styles.note}>{unread.join(' · ')} </span>}
        {isCurrent && next && (
          <span class={`kicker ${styles.note}`}>
            Next: {next.kind === 'section' ? next.section.title : 'the check'}
          </span>
        )}
      </span>
    </a>
  );
}

function sectionWords({ module, done, minutesLeft }: ModuleState): string {
  if (module.status === 'outline') return 'Concepts and cards only';
  const all = formatCount(module.sections.length, 'section');
  return done > 0 ? `${done} of ${all}` : `${all} · ${minutesLeft} min`;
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
