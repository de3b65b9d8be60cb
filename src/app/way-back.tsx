import { Icon } from '#ui/styles/icon.tsx';
import styles from './way-back.module.css';

interface WayBackProps {
  /** "review", "check" or "search" */
  readonly cameFrom: string;
}

/**
 * Takes the learner back to the review, check or search that they left to look something up. It goes back in the browser's
 * history, so that everything is as they left it.
 */
export function WayBack({ cameFrom }: WayBackProps) {
  return (
    <button class={styles.wayBack} type="button" onClick={leavePage}>
      <Icon name="back" />
      Back to the {cameFrom}
    </button>
  );
}

/** Goes back to the page before this one, past the footnotes and other places that were visited on this page. */
function leavePage(): void {
  const { pathname } = location;
  const goOn = () => {
    if (location.pathname === pathname) leavePage();
  };
  addEventListener('popstate', goOn, { once: true });
  history.back();
}
