import { useEffect } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import {
  detectInterruption,
  clearInterruption,
  type Interruption,
  interruption,
} from '#device/services/backup/interruptions.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './backup.module.css';

/** The wording and link for each kind of interrupted work. `content` names what may be missing. */
const recoveryByKind = {
  import: { content: 'cards', path: '/cards/import/', label: 'Import again', advice: 'Import it again' },
  restore: { content: 'progress', path: '/you/settings/#backup', label: 'Restore again', advice: 'Restore it again' },
} as const;

/** Tells the learner at startup that an import or a restore didn't finish, and how to complete it. */
export function InterruptedNotice() {
  const { images } = useServices();
  useEffect(() => void detectInterruption(images), []);
  const unfinishedWork = interruption.value;
  const message = unfinishedWork && describeInterruption(unfinishedWork);
  useEffect(() => {
    if (message) announce(message);
  }, [message]);
  if (unfinishedWork === null) return null;
  const { path, label } = recoveryByKind[unfinishedWork.kind];
  return (
    <Notice tone="bad" onDismiss={() => void clearInterruption()} actions={<Button href={href(path)}>{label}</Button>}>
      <p class={styles.withFileName}>{message}</p>
    </Notice>
  );
}

function describeInterruption({ kind, fileName, missingImages }: Interruption): string {
  const { content, advice } = recoveryByKind[kind];
  const subject = fileName === '' ? `Your last ${kind}` : `The ${kind} of ${fileName}`;
  const consequence =
    missingImages > 0
      ? `and ${formatCount(missingImages, 'image is', 'images are')} still missing. Its ${content} may be missing too`
      : `so its ${content} may be missing`;
  return `${subject} was interrupted, ${consequence}. ${advice}, which only adds what’s missing.`;
}
