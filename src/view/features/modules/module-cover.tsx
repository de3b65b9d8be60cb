import type { ComponentChildren } from 'preact';
import type { ModuleSummary } from '#content/compiled.ts';
import type { ModuleState } from '#study/progress/course/module-state.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { CheckRing, formatCheckStatus } from './check-ring.tsx';
import styles from './module-cover.module.css';

interface ModuleCoverProps {
  readonly module: ModuleSummary;
  /** `undefined` until the log has been read. */
  readonly state: ModuleState | undefined;
  /** The heading. If it contains a link, the whole cover becomes clickable. */
  readonly children: ComponentChildren;
}

/** A module's drawing and title in its colour, with the learner's progress and a badge for a passed check. */
export function ModuleCover({ module, state, children }: ModuleCoverProps) {
  return (
    <div class={styles.cover} data-hue={module.hue}>
      <div class={styles.words}>
        {children}
        <p class="kicker">
          <span aria-hidden>{module.id} · </span>
          {formatModuleStatus(module, state)}
        </p>
      </div>
      <div class={styles.picture}>
        <DrawingView drawing={module.cover} />
      </div>
      {state?.isPassed && (
        <div class={styles.emblem} role="img" aria-label={`Module ${module.id} badge`}>
          <CheckRing state={state} />
        </div>
      )}
    </div>
  );
}

/** Returns the line below the title: the time to read the module or what's left of it, and then the check's status. */
function formatModuleStatus(module: ModuleSummary, state: ModuleState | undefined): string {
  if (module.status === 'outline') return 'concepts and cards only';
  if (state?.isPassed) return formatCheckStatus(state);
  if (!state || state.done === 0) return `${module.minutes} min`;
  if (state.done < module.sections.length) return `${state.minutesLeft} min left`;
  return state.best ? formatCheckStatus(state) : 'done · ready for the check';
}
