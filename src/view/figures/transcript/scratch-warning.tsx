import type { RecordPage } from '#content/compiled.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Prose } from '../prose.tsx';
import { addScratchTargets } from './scratch-targets.ts';

/** Says what a run's commands could destroy, and how the ones on screen differ from those that were run. */
export function ScratchWarning({ record: { canDestroy, steps } }: { readonly record: RecordPage }) {
  const hasAddedTargets = steps.some((step) => addScratchTargets(step, steps) !== (step.command ?? ''));
  if (canDestroy === undefined && !hasAddedTargets) return null;
  return (
    <div role="note">
      <Notice>
        <strong>This was recorded on scratch servers.</strong> <Prose text={canDestroy ?? ''} />
        {hasAddedTargets &&
          ' We added the throwaway addresses afterwards, so that a copied line can’t reach your servers.'}
      </Notice>
    </div>
  );
}
