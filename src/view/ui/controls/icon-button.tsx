import { clickUnlessDisabled } from './button.tsx';
import { Icon, type IconName } from '#view/ui/styles/icon.tsx';
import styles from './icon-button.module.css';

interface IconButtonProps {
  readonly icon: IconName;
  /** Describes the button's action. It's used as the accessible name and the tooltip. */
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
