import { MissingPart } from '#features/page/missing-part.tsx';
import { Notice } from '#ui/layout/notice.tsx';

export function DrillsUnavailable() {
  return (
    <Notice>
      <MissingPart offlineWords="Some questions are not on this device yet. Reload this page when you are online again." />
    </Notice>
  );
}
