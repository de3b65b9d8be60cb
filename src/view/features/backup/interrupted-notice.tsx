import { useEffect } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import {
  detectInterruption,
  clearInterruption,
  type Interruption,
  interruption,
} from '#device/services/backup/interruptions.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './backup.module.css';

const remedies = {
  import: { content: 'cards', path: '/cards/import/', label: 'Import again', advice: 'Import it again' },
  restore: { content: 'progress', path: '/you/settings/#backup', label: 'Restore again', advice: 'Restore it again' },
} as const;

/** Says at a start that an import or a restore did not come to its end, and how to finish it. */
export function InterruptedNotice() {
  const { images } = useServices();
  useEffect(() => void detectInterruption(images), []);
  const found = interruption.value;
  const words = found && interruptionWords(found);
  useEffect(() => void (words && announce(words)), [words]);
  if (found === null) return null;
  const { path, label } = remedies[found.kind];
  return (
    <Notice tone="bad" onDismiss={() => void clearInterruption()} actions={<Button href={href(path)}>{label}</Button>}>
      <p class={styles.withFileName}>{words}</p>
    </Notice>
  );
}

function interruptionWords({ kind, fileName, missingImages }: Interruption): string {
  const { content, advice } = remedies[kind];
  const work = fileName === '' ? `Your last ${kind}` : `The ${kind} of ${fileName}`;
  const loss =
    missingImages > 0
      ? `and ${formatCount(missingImages, 'image is', 'images are')} still missing. Its ${content} may be missing too`
      : `so its ${content} may be missing`;
  return `${work} was interrupted, ${loss}. ${advice}, which only adds what’s missing.`;
}
