import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import type { MissedSection } from './missed-section.ts';

/** The sections behind this attempt's mistakes. Weak spots would also count other days', and disagree with the table. */
export function ExamAdvice({ sections }: { readonly sections: readonly MissedSection[] }): VNode | null {
  if (sections.length === 0) return null;
  return (
    <section class="stack tight">
      <h3>What to {sections.every(({ isDone }) => isDone) ? 'reread' : 'read'}</h3>
      <RowList>
        {sections.map(({ path, title, missCount }) => (
          <LinkRow key={path} href={href(path)} end={formatCount(missCount, 'mistake')}>
            {title}
          </LinkRow>
        ))}
      </RowList>
    </section>
  );
}
