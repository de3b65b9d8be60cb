import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { computeModuleProgress } from '#study/progress/course/module-progress.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import styles from './course-path.module.css';

/**
 * The whole course as a path, shown beside today's plan on a wide screen. The current module also lists its sections.
 */
export function CoursePath({ day }: { readonly day: DayOverview }) {
  const currentModuleId = day.plan.step?.module.id;
  return (
    <nav class={styles.path} aria-label="Your path">
      {day.modules.map((module) => (
        <section key={module.id} class={styles.module} data-hue={module.hue}>
          <a class={styles.head} href={href(`/learn/${module.id}/`)}>
            <span class={styles.cover}>
              <DrawingView drawing={module.cover} isDecorative />
            </span>
            <span class="kicker">
              {module.id} · {formatModuleStatus(module, day)}{' '}
            </span>
            <b>{module.title}</b>
          </a>
          {module.id === currentModuleId && <ModuleSteps module={module} day={day} />}
        </section>
      ))}
    </nav>
  );
}

function ModuleSteps({ module, day: { plan, rows } }: { readonly module: ModuleSummary; readonly day: DayOverview }) {
  const { known, passed } = rows;
  const nextStepId = plan.step?.kind === 'section' ? plan.step.section.id : 'check';
  // Only optional "Go deeper" sections have no number. If one is next, list those instead of the core sections.
  const isDeeper = plan.step?.kind === 'section' && plan.step.number === null;
  const sectionSteps = (isDeeper ? module.deeper : module.sections).map(({ id, title }) => {
    return { id, title, path: `/learn/${module.id}/${id}/`, isDone: known.has(id) };
  });
  const checkStep = { id: 'check', title: 'Module check', path: `/check/${module.id}/`, isDone: passed.has(module.id) };
  return (
    <ol class={styles.stops}>
      {[...sectionSteps, ...(module.checkItemCount > 0 && !isDeeper ? [checkStep] : [])].map(
        ({ id, title, path, isDone }) => (
          <li key={id} data-done={isDone}>
            <a href={href(path)} aria-current={id === nextStepId ? 'step' : undefined}>
              {title}
              {isDone && <span class="hidden-text">, done</span>}
            </a>
          </li>
        ),
      )}
    </ol>
  );
}

function formatModuleStatus(module: ModuleSummary, { rows: { known, passed } }: DayOverview): string {
  if (passed.has(module.id)) return 'passed';
  const { done } = computeModuleProgress(module, known);
  return done > 0 ? `${done} of ${module.sections.length} done` : `${module.minutes} min`;
}
