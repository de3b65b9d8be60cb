import { clickUnlessDisabled } from './button.tsx';
import { Icon, type IconName } from '#view/ui/styles/icon.tsx';
import styles from './icon-button.module.css';

interface IconButtonProps {
  readonly icon: IconName;
  /** What the button does. Screen readers say it, and it appears when the mouse is over the button. */
  readonly label: string;
  readonly onClick?: (event: MouseEvent) => void;
  readonly isDisabled?: boolean;
}

export function IconButton({ icon, label, onClick, isDisabled = false }: IconButtonProps) {
  return (
    <button
      class={styles.iconButton}
      type="button"
      onClick={clickUnlessDisabled({ isDisabled, onClick })}
      aria-label={label}
      title={label}
      aria-disabled={isDisabled ? 'true' : undefined}
    >
      <Icon name={icon} />
    </button>
  );
}
