import type { RecordPage } from '#content/compiled.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Prose } from '../prose.tsx';

/** Stands above the first line of a run that changes its servers, because readers copy commands from a transcript. */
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
