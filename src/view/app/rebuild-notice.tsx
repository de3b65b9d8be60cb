import { Notice } from '#view/ui/layout/notice.tsx';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { rebuildFraction } from './rebuild-fraction.ts';

/** Shown while the progress is computed again after an update. That takes only moments, even for years of reviews. */
export function RebuildNotice() {
  return (
    <Notice>
      <p>Reloading your progress after an update.</p>
      <ProgressBar value={rebuildFraction.value} label="Progress read" />
    </Notice>
  );
}
