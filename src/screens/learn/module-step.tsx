import type { ModuleSummary } from '#content/compiled.ts';
import type { ModuleState } from '#progress/module-state.ts';
import { href } from '#services/device/navigation-service.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Rail } from '#ui/charts/rail.tsx';
import { counted } from '#features/words/counted.ts';
import styles from './learn-screen.module.css';

interface ModuleStepProps {
  readonly module: ModuleSummary;
  /** `undefined` until the log has been read. */
  readonly state: ModuleState | undefined;
  readonly readSections: ReadonlySet<string>;
}

/** One module on the path: its subject, how long it takes, and how much of it the learner has done. */
export function ModuleStep({ module, state, readSections }: ModuleStepProps) {
  const isReadable = module.status === 'complete';
  return (
    <li
      class={`stack tight ${styles.module}`}
      data-hue={module.hue}
      data-state={state?.state === 'started' && state.sectionsRead === 0 ? 'new' : (state?.state ?? 'new')}
    >
      <h3>
        <a href={href(`/learn/${module.id}/`)}>
          {module.id} {module.title}
        </a>
      </h3>
      <p class="quiet">
        {module.minutes} min · {isReadable ? stateWords(module, state) : 'concepts and cards only'}
      </p>
      {isReadable && (
        <Rail
          value={state?.isPassed ? 1 : (state?.sectionsRead ?? 0) / module.sections.length}
          label={`Progress in ${module.id}`}
        />
      )}
      <p class="quiet">{module.topics.join(' · ')}</p>
      {isReadable && <Sections module={module} state={state} readSections={readSections} />}
      {module.deeper.length > 0 && (
        <div class={styles.deeper}>
          <Disclosure
            summary={<span class="quiet">Go deeper · {counted(module.deeper.length, 'optional section')}</span>}
          >
            <ul class="lines">
              {module.deeper.map(({ id, title, minutes }) => (
                <li key={id}>
                  <LinkRow href={href(`/learn/${module.id}/${id}/`)} end={`${minutes} min`}>
                    {title}
                  </LinkRow>
                </li>
              ))}
            </ul>
          </Disclosure>
        </div>
      )}
    </li>
  );
}

/** A wide screen lists all sections and the check. A phone has room only for the one that comes next. */
function Sections({ module, state, readSections }: ModuleStepProps) {
  const next = state?.isPassed ? undefined : module.sections.find(({ id }) => !readSections.has(id));
  return (
    <ul class={styles.sections}>
      {module.sections.map(({ id, title, minutes }) => (
        <li key={id} data-next={id === next?.id}>
          <LinkRow href={href(`/learn/${module.id}/${id}/`)} end={readSections.has(id) ? '✓ done' : `${minutes} min`}>
            {title}
          </LinkRow>
        </li>
      ))}
      {module.items > 0 && (
        <li data-next={!next && !state?.isPassed}>
          <LinkRow
            href={href(`/check/${module.id}/`)}
            end={state?.best ? `${state.best.right} of ${state.best.of}` : '10 questions'}
          >
            The check
          </LinkRow>
        </li>
      )}
    </ul>
  );
}

function stateWords(module: ModuleSummary, state: ModuleState | undefined): string {
  const best = state?.best ? ` ${state.best.right}/${state.best.of}` : '';
  switch (state?.state) {
    case 'started':
      return `${state.sectionsRead} of ${counted(module.sections.length, 'section')} done`;
    case 'read':
      return best ? `read · best check${best}` : 'read · ready for the check';
    case 'passed':
      return `passed${best}`;
    case 'durable':
      return 'all key concepts are durable';
    default:
      return `${counted(module.sections.length, 'section')} · ${best ? `best check${best}` : 'not started'}`;
  }
}
