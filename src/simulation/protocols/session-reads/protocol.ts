/**
 * A leader accepts posts and periodically sends its log to the followers, and users read from whichever follower
 * responds first. Each user has a session token that counts the posts they've seen, and a follower with fewer posts
 * doesn't respond. The model doesn't include reads from the leader, or leader failure.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { describeLogMessage } from '#simulation/protocols/kit/families/log-message-text.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface SessionReadsOptions {
  /** The number of followers. */
  readonly followers: number;
  readonly broken?: SessionReadsBrokenRule | undefined;
}
export type SessionReadsBrokenRule = 'tokenIgnoresOwnPosts' | 'tokenIgnoresReads';

export type SessionReadsRequest = { readonly kind: 'post'; readonly value: string } | { readonly kind: 'read' };
/** `posts` is the responding replica's whole log. */
export interface SessionReadsResponse {
  readonly kind: 'posted' | 'read';
  readonly posts: readonly string[];
}
type SessionReadsMessage =
  | { readonly kind: 'post'; readonly operation: OperationId; readonly value: string }
  /** `token` is the minimum number of posts that a replica needs in order to respond. */
  | { readonly kind: 'read'; readonly operation: OperationId; readonly token: number }
  | { readonly kind: 'log'; readonly posts: readonly string[] }
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly response: SessionReadsResponse };
type SessionReadsTimer = 'replicate' | 'retry';

/** A replica's state, which is just its log of posts. */
export interface SessionReadsDurable {
  readonly posts: readonly string[];
}
/** A user's state. */
export interface SessionReadsVolatile {
  /** The request that the user is waiting for a response to. */
  readonly open: { readonly operation: OperationId; readonly request: SessionReadsRequest } | null;
  /** The session token: how many posts the user has seen. */
  readonly token: number;
}
export type SessionReads = Protocol<
  SessionReadsDurable,
  SessionReadsVolatile,
  SessionReadsMessage,
  SessionReadsTimer,
  SessionReadsRequest,
  SessionReadsResponse
>;
type Reaction = ReturnType<SessionReads['step']>;

export const leaderNode: NodeId = 0;

const initialVolatile: SessionReadsVolatile = { open: null, token: 0 };
const replicateTimer = setTimer('replicate', 10, 15);

/**
 * Node 0 is the leader, then come the followers, and then the users. Session tokens are described in Terry et al. 1994,
 * §4. MongoDB and other databases implement them with timestamps.
 */
export function sessionReads({ followers, broken }: SessionReadsOptions): SessionReads {
  const isReplica = (self: NodeId): boolean => self <= followers;
  const sendToFollowers = (message: SessionReadsMessage) =>
    Array.from({ length: followers }, (_, index) => send(index + 1, message));

  /** Sends the user's pending request, and sets a timer to retry it if there's no response. */
  const ask = (durable: SessionReadsDurable, volatile: SessionReadsVolatile): Reaction => {
    if (volatile.open === null) return { durable, volatile, effects: [] };
    const { operation, request } = volatile.open;
    const requestEffects =
      request.kind === 'post'
        ? [send(leaderNode, { ...request, operation })]
        : sendToFollowers({ kind: 'read', operation, token: volatile.token });
    return { durable, volatile, effects: [...requestEffects, setTimer('retry', 30, 40)] };
  };

  const receiveAtReplica = (
    { posts }: SessionReadsDurable,
    volatile: SessionReadsVolatile,
    from: NodeId,
    message: SessionReadsMessage,
  ): Reaction => {
    const unchanged: Reaction = { durable: { posts }, volatile, effects: [] };
    switch (message.kind) {
      case 'post': {
        const { operation, value } = message;
        // A post is identified by its text, so a retry isn't added twice.
        const nextPosts = posts.includes(value) ? posts : [...posts, value];
        const response: SessionReadsResponse = { kind: 'posted', posts: nextPosts };
        return {
          durable: { posts: nextPosts },
          volatile,
          effects: [send(from, { kind: 'answer', operation, response })],
        };
      }
      case 'log':
        return message.posts.length > posts.length ? { ...unchanged, durable: { posts: message.posts } } : unchanged;
      case 'read': {
        // A replica doesn't respond if it's behind what the user has already seen. Either another replica responds, or
        // the user retries.
        if (posts.length < message.token) return unchanged;
        const { operation } = message;
        const response: SessionReadsResponse = { kind: 'read', posts };
        return { ...unchanged, effects: [send(from, { kind: 'answer', operation, response })] };
      }
      case 'answer':
        return unchanged;
    }
  };

  const receiveAtUser = (
    durable: SessionReadsDurable,
    volatile: SessionReadsVolatile,
    message: SessionReadsMessage,
  ): Reaction => {
    if (message.kind !== 'answer' || volatile.open?.operation !== message.operation) {
      return { durable, volatile, effects: [] };
    }
    const { operation, response } = message;
    return {
      durable,
      volatile: { open: null, token: getNextToken(response, volatile.token) },
      effects: [clearTimer('retry'), respond(operation, response)],
    };
  };
  /** Raises the token to the number of posts in the response, unless the broken rule ignores this kind of response. */
  const getNextToken = ({ kind, posts }: SessionReadsResponse, token: number): number =>
    broken === (kind === 'posted' ? 'tokenIgnoresOwnPosts' : 'tokenIgnoresReads')
      ? token
      : Math.max(token, posts.length);

  const replicate = (durable: SessionReadsDurable, volatile: SessionReadsVolatile): Reaction => {
    const { posts } = durable;
    const logEffects = posts.length > 0 ? sendToFollowers({ kind: 'log', posts }) : [];
    return { durable, volatile, effects: [...logEffects, replicateTimer] };
  };

  return {
    name: 'Reads from followers',
    newDisk: () => ({ posts: [] }),
    boot: (_, { self }) => ({ volatile: initialVolatile, effects: self === leaderNode ? [replicateTimer] : [] }),
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') {
        return ask(durable, { ...volatile, open: { operation: event.operation, request: event.request } });
      }
      if (event.kind === 'timer') {
        return event.timer === 'replicate' ? replicate(durable, volatile) : ask(durable, volatile);
      }
      return isReplica(self)
        ? receiveAtReplica(durable, volatile, event.from, event.message)
        : receiveAtUser(durable, volatile, event.message);
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'post':
            return `Post(${message.value})`;
          case 'read':
            return message.token > 0 ? `Read(at least ${message.token})` : 'Read';
          case 'log':
            return `Log(${formatPosts(message.posts)})`;
          case 'answer':
            return message.response.kind === 'posted' ? 'Posted' : `Posts(${formatPosts(message.response.posts)})`;
        }
      },
      describeMessage: (message) => {
        if (message.kind === 'log') return describeLogMessage(message.posts);
        if (message.kind === 'post') return { brief: `post ${message.value}`, noun: `post ${message.value}` };
        // Messages from a user's earlier requests may still be in flight, so the nouns include the request number.
        const requestSuffix = `(request ${message.operation + 1})`;
        if (message.kind === 'read') {
          return { brief: 'posts?', noun: `read with token ${message.token} ${requestSuffix}` };
        }
        const { kind, posts } = message.response;
        if (kind === 'posted') return { brief: kind, noun: `answer “posted” ${requestSuffix}` };
        return {
          brief: `has ${posts.length > 1 ? `${posts.length} posts` : formatPosts(posts)}`,
          noun: `answer “${formatPosts(posts)}” ${requestSuffix}`,
        };
      },
      messageKind: createMessageKindLookup({ read: 'question', answer: 'answer' }),
      messageOnBoard: (message) => (message.kind === 'read' ? `posts? token ${message.token}` : undefined),
      timer: (timer) => `${timer} timer`,
      firings: ['log to send', 'logs to send'],
      timerSentence: (timer, node) => `${node} ${timer === 'replicate' ? 'sends its log' : 'tries again'}`,
      request: formatRequest,
      requestSentence: (request, node) =>
        `${node} ${request.kind === 'post' ? `posts ${request.value}` : 'reads the posts'}`,
      response: ({ kind, posts }) => (kind === 'posted' ? kind : `reads ${formatPosts(posts)}`),
      result: ({ kind, posts }) => (kind === 'posted' ? kind : formatPosts(posts)),
      role: ({ posts }, { open }) => {
        if (open) return 'waits';
        return posts.length > 0 ? `has ${formatPosts(posts)}` : null;
      },
      summary: (durable, volatile, self) =>
        isReplica(self) ? summariseReplica(durable, self === leaderNode && volatile !== null) : summariseUser(volatile),
      nodeNoun: (self) => (self === leaderNode ? 'the leader' : undefined),
      node: (self) => {
        if (self === leaderNode) return 'Leader';
        if (isReplica(self)) return `Follower ${self}`;
        return ['Ann', 'Ben'][self - followers - 1] ?? `User ${self - followers}`;
      },
    },
  };
}

const formatPosts = (posts: readonly string[]): string => posts.join(', ') || 'nothing';
const formatRequest = (request: SessionReadsRequest): string =>
  request.kind === 'post' ? `post ${request.value}` : 'read';

const summariseReplica = ({ posts }: SessionReadsDurable, isInCharge: boolean): NodeSummary => ({
  isInCharge,
  row: { name: 'posts', cells: posts.map((text) => ({ text })), isOnDisk: true },
});

const summariseUser = (volatile: SessionReadsVolatile | null): NodeSummary =>
  volatile === null
    ? {}
    : {
        facts: [
          ...(volatile.open ? [{ name: 'wants to', value: formatRequest(volatile.open.request) }] : []),
          { name: 'token', value: `${volatile.token}` },
        ],
      };
