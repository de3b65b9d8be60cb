import type { SyncProblem } from '#optional/sync/services/sync-service.ts';
import styles from './sync.module.css';

/** Quotes the server's own explanation for rejecting a request. It's shown below the app's error message. */
export function ServerMessage({ problem }: { readonly problem: SyncProblem | undefined }) {
  if (problem === undefined || !('serverMessage' in problem)) return null;
  return (
    <p class={styles.said}>
      The server says: <q translate={false}>{problem.serverMessage}</q>
    </p>
  );
}
