import type { ModuleSummary } from '#content/compiled.ts';
import { moduleState, type ModuleState } from '#progress/module-state.ts';
import { href } from '#services/device/navigation-service.ts';
import { Icon } from '#ui/styles/icon.tsx';
import { checkWords } from '#features/modules/check-ring.tsx';
import { pathOfStep } from '#progress/next-step.ts';
import type { Standing } from '#progress/standing.ts';
import css from './module-bars.module.css';

type Mark = 'read' | 'skipped' | 'covered' | 'new';

/** Each module as a bar of its sections that ends in its check. It leads to what comes next in that module. */
export function ModuleBars({ modules, rows }: { readonly modules: readonly ModuleSummary[]; readonly rows: Standing }) {
  return (
    <ul class={css.modules} aria-label="Modules">
      {modules.map((module) => (
        <li key={module.id} data-hue={module.hue}>
          <ModuleBar state={moduleState(module, rows)} rows={rows} />
        </li>
      ))}
    </ul>
  );
}

function ModuleBar({ state, rows }: { readonly state: ModuleState; readonly rows: Standing }) {
  const { module, done, minutesLeft, isPassed, best, next } = state;
  const marks = module.sections.map(({ id }): Mark => {
    const row = rows.sections.find(({ section }) => section === id);
    if (row?.isRead) return row.isSkipped ? 'skipped' : 'read';
    return isPassed ? 'covered' : 'new';
  });
  const count = (mark: Mark, words: string): string | false =>
    marks.includes(mark) && `${marks.filter((each) => each === mark).length} ${words}`;
  const nextName = next?.kind === 'section' ? next.section.title : 'the check';
  // Today leads past a failed check, so it is not called the next thing to do.
  const isFailed = best && next?.kind === 'check' && !next.open;
  const notes = [
    [
      (done > 0 || best) && next && !isFailed && `Next: ${nextName}`,
      done > 0 && minutesLeft > 0 && `${minutesLeft} min left`,
    ],
    [count('skipped', 'skipped'), count('covered', 'covered by the check')],
    [best && `Check: ${checkWords(state)}`],
  ].map((parts) => parts.filter(Boolean).join(' · '));
  return (
    <a href={href(next ? pathOfStep(next) : `/learn/${module.id}/`)}>
      <b>{module.title} </b>
      <span class="quiet unbroken">
        {done > 0 ? `${done} of ${marks.length}` : minutesLeft > 0 && `${minutesLeft} min`}
        <span class="hidden-text">{done > 0 && ' sections done'}. </span>
      </span>
      <span class={css.bar} aria-hidden>
        {marks.map((mark, index) => (
          <i key={index} data-mark={mark} />
        ))}
        {module.items > 0 && (
          <span data-mark={isPassed ? 'read' : 'new'}>{isPassed ? <Icon name="check" /> : best?.right}</span>
        )}
      </span>
      {notes.filter(Boolean).map((note) => (
        <span key={note} class={`quiet ${css.note}`}>
          {note}{' '}
        </span>
      ))}
    </a>
  );
}
