/** The messages between ZooKeeper and its clients, and their labels on the diagram and the board. */

export type ZooKeeperMessage =
  /**
   * A client sends `ping` to keep its session alive. Once the session has expired, every message gets `expired` in
   * reply.
   */
  | { readonly kind: 'ping' | 'expired' }
  /**
   * Models ZooKeeper's create(…, EPHEMERAL | SEQUENTIAL). If the response is lost, the retry finds the client's
   * existing lock node. The real recipe uses a GUID for this.
   */
  | { readonly kind: 'create' }
  | { readonly kind: 'created'; readonly sequence: number }
  /** Combines two calls: getChildren, then exists(…, watch) on the lock node just before the client's own. */
  | { readonly kind: 'wait'; readonly sequence: number }
  /** The response to `wait`. */
  | { readonly kind: 'isFirst'; readonly sequence: number; readonly isFirst: boolean }
  /** A watch notification: the lock node with this sequence number was deleted. A watch only fires once. */
  | { readonly kind: 'gone'; readonly sequence: number }
  | { readonly kind: 'delete'; readonly sequence: number }
  | { readonly kind: 'deleted'; readonly sequence: number };

export function formatZooKeeperMessage(message: ZooKeeperMessage): string {
  switch (message.kind) {
    case 'ping':
      return 'ping';
    case 'expired':
      return 'session expired';
    case 'create':
      return 'create lock-';
    case 'created':
      return `created lock-${message.sequence}`;
    case 'wait':
      return `is lock-${message.sequence} first?`;
    case 'isFirst':
      return message.isFirst ? 'yes, first' : 'no: watch set';
    case 'gone':
      return `lock-${message.sequence} is gone`;
    case 'delete':
      return `delete lock-${message.sequence}`;
    case 'deleted':
      return `deleted lock-${message.sequence}`;
  }
}

export function describeZooKeeperMessage(message: ZooKeeperMessage): { readonly brief: string; readonly noun: string } {
  switch (message.kind) {
    case 'ping':
      return { brief: 'ping', noun: 'ping' };
    case 'expired':
      return { brief: 'expired', noun: 'notice that the session has expired' };
    case 'create':
      return { brief: 'create node', noun: 'request to create a lock node' };
    case 'created':
      return { brief: 'created', noun: `confirmation that lock-${message.sequence} was created` };
    case 'wait':
      return { brief: 'my turn?', noun: `question “is lock-${message.sequence} first?”` };
    case 'isFirst':
      return message.isFirst
        ? { brief: 'your turn', noun: `answer “lock-${message.sequence} is first”` }
        : { brief: 'not yet', noun: `answer “lock-${message.sequence} is not first yet”` };
    case 'gone':
      return { brief: `lock-${message.sequence} gone`, noun: `notice that lock-${message.sequence} is gone` };
    case 'delete':
      return { brief: 'delete node', noun: `request to delete lock-${message.sequence}` };
    case 'deleted':
      return { brief: 'deleted', noun: `confirmation that lock-${message.sequence} was deleted` };
  }
}
