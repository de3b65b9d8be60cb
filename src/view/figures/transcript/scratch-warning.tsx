import type { RecordPage } from '#content/compiled.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Prose } from '../prose.tsx';

/** A warning shown above a run that modifies its servers, because readers copy commands from transcripts. */
export function ScratchWarning({ record: { canDestroy } }: { readonly record: RecordPage }) {
  if (canDestroy === undefined) return null;
  return (
    <div role="note">
      <Notice>
        <strong>This was recorded on scratch servers.</strong> <Prose text={canDestroy} />
      </Notice>
    </div>
  );
}
