/**
 * The messages between the API server, its cache and the controller, and their labels on the sequence diagram and the
 * puzzle board.
 */
import { formatCount } from '#base/plural.ts';
import { formatPodWrite, type PodList, type PodWrite } from './pod-list.ts';

export type ReplicaSetMessage =
  /**
   * A watch event from the API server to the cache: a pod write and the resulting store version. Its labels say "news",
   * but it's not the `news` message below.
   */
  | ({ readonly kind: 'event'; readonly version: number } & PodWrite)
  /** The cache asks the API server for all pods, and gets `listed` in reply. */
  | { readonly kind: 'list' }
  | ({ readonly kind: 'listed' } & PodList)
  /** The controller reads the cache, and gets `cached` in reply. */
  | { readonly kind: 'read' }
  | ({ readonly kind: 'cached' } & PodList)
  /** The controller asks the API server to create or delete a pod, and gets `written` in reply. */
  | ({ readonly kind: 'write' } & PodWrite)
  | ({ readonly kind: 'written'; readonly version: number } & PodWrite)
  /** The cache notifies an edge-triggered controller that a pod was deleted. */
  | { readonly kind: 'news'; readonly version: number };

/** Returns the message's label on the sequence diagram. */
export function formatReplicaSetMessage(message: ReplicaSetMessage): string {
  switch (message.kind) {
    case 'event':
      return `news: ${formatPodWrite(message)}`;
    case 'list':
      return 'list pods';
    case 'listed':
    case 'cached':
      return `${formatCount(message.pods.length, 'pod')} (version ${message.version})`;
    case 'read':
      return 'how many pods?';
    case 'write':
      return formatPodWrite(message);
    case 'written':
      return `done: ${formatPodWrite(message)}`;
    case 'news':
      return 'a pod was deleted';
  }
}

/** Returns a short label for the board (`brief`), and a noun phrase for use in sentences (`noun`). */
export function describeReplicaSetMessage(message: ReplicaSetMessage): {
  readonly brief: string;
  readonly noun: string;
} {
  switch (message.kind) {
    case 'event':
      return {
        brief: `${message.pod} ${message.verb === 'create' ? 'new' : 'gone'}`,
        noun: `news that ${describeCompletedWrite(message)}`,
      };
    case 'list':
      return { brief: 'list pods', noun: 'request for the full list of pods' };
    case 'listed':
      return {
        brief: formatPodCount(message),
        noun: `list of ${formatPodCount(message)} (version ${message.version})`,
      };
    case 'read':
      return { brief: 'how many?', noun: 'question “how many pods are there?”' };
    case 'cached':
      return {
        brief: formatPodCount(message),
        noun: `answer “${formatPodCount(message)}, as of version ${message.version}”`,
      };
    case 'write':
      return { brief: `${message.verb} pod`, noun: `request to ${formatPodWrite(message)}` };
    case 'written':
      return { brief: `${message.verb}d`, noun: `confirmation that ${describeCompletedWrite(message)}` };
    case 'news':
      return { brief: 'pod deleted', noun: 'news that a pod was deleted' };
  }
}

const formatPodCount = ({ pods }: PodList): string => formatCount(pods.length, 'pod');
const describeCompletedWrite = ({ verb, pod }: PodWrite): string => `${pod} was ${verb}d`;
