import { useServices } from '#device/services/services.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './return-button.module.css';

interface ReturnButtonProps {
  /** The screen to go back to, such as "review" or "search". */
  readonly cameFrom: string;
}

/**
 * Takes the learner back to the screen that they left to look something up. It uses the browser's history, so that
 * everything is as they left it.
 */
export function ReturnButton({ cameFrom }: ReturnButtonProps) {
  const { navigation } = useServices();
  return (
    <button class={styles.returnButton} type="button" onClick={navigation.back}>
      <Icon name="back" />
      Back to the {cameFrom}
    </button>
  );
}
