import { useEffect, useState } from 'preact/hooks';
import type { ComponentType } from 'preact';
import { keptText } from '#services/device/kept-text.ts';
import { useServices } from '#services/services.ts';

/**
 * The last line of Today. It says when sync last worked, or offers to send and receive a file if the learner has done
 * that before. For everybody else it shows nothing and loads nothing.
 */
export function KeepInStep() {
  const { sync } = useServices();
  const [Line, setLine] = useState<ComponentType | null>(null);
  useEffect(() => {
    const show = (loaded: ComponentType) => setLine(() => loaded);
    if (sync.isOn()) void import('./sync-line.tsx').then((file) => show(file.SyncLine));
    else if (keptText('localStorage', 'carriesFiles'))
      void import('./file-line.tsx').then((file) => show(file.FileLine));
  }, []);
  return Line && <Line />;
}
