import { useState } from 'preact/hooks';
import { Button } from '#ui/controls/button.tsx';
import type { Updates } from './app-navigation.ts';
import styles from './update-prompt.module.css';

/** Says that a new version is ready, and lets the learner decide when to reload. */
export function UpdatePrompt({ updates }: { readonly updates: Pick<Updates, 'apply' | 'applyAnyway'> }) {
  const [wouldLose, setWouldLose] = useState(false);
  const apply = async () => setWouldLose(!(await updates.apply()));
  return (
    <aside class={styles.prompt} aria-label="New version">
      <span role="status">
        {wouldLose
          ? 'Your last answers could not be saved, because this device has no room for them. A reload would lose them. Free some space and try again.'
          : 'A new version is here.'}
      </span>
      {wouldLose && <Button onClick={updates.applyAnyway}>Reload and lose them</Button>}
      <Button variant="go" onClick={() => void apply()}>
        {wouldLose ? 'Try again' : 'New version: reload'}
      </Button>
    </aside>
  );
}
