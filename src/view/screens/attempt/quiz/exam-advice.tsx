import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { WeakestIdeas } from '#view/features/weak-ideas/weakest-ideas.tsx';
import type { MissedSection } from './missed-section.ts';

interface ExamAdviceProps {
  readonly collection: Collection;
  readonly section: MissedSection | undefined;
}

/**
 * What to do after the exam, as things stand now. `section` has the most of its mistakes, and is only suggested if it's
 * unread, because those mistakes don't make an idea weak yet.
 */
export function ExamAdvice({ collection, section }: ExamAdviceProps): VNode {
  return (
    <>
      <WeakestIdeas collection={collection} heading="h3" isPrimary={false} />
      {section?.isDone === false && (
        <RowList>
          <LinkRow href={href(section.path)} end={`${section.minutes} min`}>
            Read “{section.title}”, which covers {formatCount(section.missCount, 'mistake')}
          </LinkRow>
        </RowList>
      )}
    </>
  );
}
