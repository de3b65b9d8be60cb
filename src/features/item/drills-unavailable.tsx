import { Notice } from '#ui/layout/notice.tsx';

export function DrillsUnavailable() {
  return <Notice>The drills are not on this device yet. Reload this page when you are online again.</Notice>;
}
