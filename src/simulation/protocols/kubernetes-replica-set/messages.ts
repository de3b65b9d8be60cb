/** What the API server, its cache and the controller send each other, and what the diagram and the board call it. */
import { formatCount } from '#base/plural.ts';
import { formatPodWrite, type PodList, type PodWrite } from './pod-list.ts';

export type ReplicaSetMessage =
  /** From the API server to its cache: what has changed, and which version the change has created. */
  | ({ readonly kind: 'event'; readonly version: number } & PodWrite)
  | { readonly kind: 'list' }
  | ({ readonly kind: 'listed' } & PodList)
  /** From the controller to the cache. */
  | { readonly kind: 'read' }
  | ({ readonly kind: 'cached' } & PodList)
  /** From the controller to the API server. */
  | ({ readonly kind: 'write' } & PodWrite)
  | ({ readonly kind: 'written'; readonly version: number } & PodWrite)
  /** From the cache to an edge-triggered controller. */
  | { readonly kind: 'news'; readonly version: number };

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

export function describeReplicaSetMessage(message: ReplicaSetMessage): {
  readonly brief: string;
  readonly noun: string;
} {
  switch (message.kind) {
    case 'event':
      return {
        brief: `${message.pod} ${message.verb === 'create' ? 'new' : 'gone'}`,
        noun: `news that ${writtenText(message)}`,
      };
    case 'list':
      return { brief: 'list pods', noun: 'request for the full list of pods' };
    case 'listed':
      return { brief: podCountText(message), noun: `list of ${podCountText(message)} (version ${message.version})` };
    case 'read':
      return { brief: 'how many?', noun: 'question “how many pods are there?”' };
    case 'cached':
      return {
        brief: podCountText(message),
        noun: `answer “${podCountText(message)}, as of version ${message.version}”`,
      };
    case 'write':
      return { brief: `${message.verb} pod`, noun: `request to ${formatPodWrite(message)}` };
    case 'written':
      return { brief: `${message.verb}d`, noun: `confirmation that ${writtenText(message)}` };
    case 'news':
      return { brief: 'pod deleted', noun: 'news that a pod was deleted' };
  }
}

const podCountText = ({ pods }: PodList): string => formatCount(pods.length, 'pod');
const writtenText = ({ verb, pod }: PodWrite): string => `${pod} was ${verb}d`;
