import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CheckScore } from './check-scores.tsx';
import { Panel } from './panel.tsx';
import styles from './check-scores.module.css';

interface ModuleResultsProps {
  readonly modules: readonly ModuleSummary[];
  readonly standing: Standing;
}

/** The course record's list of modules, with how each one's sections were done and its check's score. */
export function ModuleResults({ modules, standing }: ModuleResultsProps): VNode {
  return (
    <Panel title="Modules">
      <ul class={`lines ${styles.scores}`} aria-label="Modules">
        {modules.map((module) => (
          <li key={module.id} data-hue={module.hue}>
            <LinkRow
              href={href(`/learn/${module.id}/`)}
              end={module.checkItemCount > 0 ? <CheckScore module={module} standing={standing} /> : undefined}
            >
              <span class="stack tight">
                <span>
                  <b>{module.id}</b> {module.title}{' '}
                </span>
                <span class="quiet">{describeModule(module, standing)} </span>
              </span>
            </LinkRow>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function describeModule(module: ModuleSummary, standing: Standing): string {
  if (module.status === 'outline') return 'Concepts and cards only';
  const doneRows = module.sections
    .filter(({ id }) => standing.known.has(id))
    .map(({ id }) => standing.sections.find(({ section }) => section === id));
  const skippedCount = doneRows.filter((row) => row?.isRead && row.isSkipped).length;
  const coveredCount = doneRows.filter((row) => !row?.isRead).length;
  const latest = findLastCheckResult(module.id, standing);
  return [
    `${doneRows.length} of ${formatCount(module.sections.length, 'section')} done`,
    skippedCount > 0 && `${skippedCount} skipped`,
    coveredCount > 0 && `${coveredCount} covered by the check`,
    standing.passed.has(module.id) && latest?.passed === false && `latest attempt: ${latest.right} of ${latest.of}`,
  ]
    .filter((fact) => fact !== false)
    .join(' · ');
}
