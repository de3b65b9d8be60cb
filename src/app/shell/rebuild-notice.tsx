import { Notice } from '#view/ui/layout/notice.tsx';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { rebuildFraction } from './rebuild-fraction.ts';

/** Shown while progress is rebuilt from the log after an update. That only takes moments, even for years of reviews. */
export function RebuildNotice() {
  return (
    <Notice>
      <p>Reloading your progress after an update.</p>
      <ProgressBar value={rebuildFraction.value} label="Progress read" />
    </Notice>
  );
}
