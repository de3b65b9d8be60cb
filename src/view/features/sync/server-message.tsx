import type { SyncProblem } from '#device/services/sync/sync-service.ts';
import styles from './sync.module.css';

/** What the server itself has said about a refusal. It stands under our own words. */
export function ServerMessage({ problem }: { readonly problem: SyncProblem | undefined }) {
  if (problem === undefined || !('serverMessage' in problem)) return null;
  return (
    <p class={styles.said}>
      The server says: <q translate={false}>{problem.serverMessage}</q>
    </p>
  );
}
