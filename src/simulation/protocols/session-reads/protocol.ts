/**
 * A leader that accepts posts and occasionally sends its log to the followers, and users who read from whichever
 * follower answers first. Each user has a token that says how much they have seen, and a follower that has less does
 * not answer. The model leaves out reads from the leader, and a leader that fails.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { describeLogMessage } from '#simulation/protocols/kit/families/log-message-text.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface SessionReadsOptions {
  readonly followers: number;
  readonly broken?: SessionReadsBrokenRule | undefined;
}
export type SessionReadsBrokenRule = 'tokenIgnoresOwnPosts' | 'tokenIgnoresReads';

export type SessionReadsRequest = { readonly kind: 'post'; readonly value: string } | { readonly kind: 'read' };
/** `posts` are all posts that the answering replica had. */
export interface SessionReadsResponse {
  readonly kind: 'posted' | 'read';
  readonly posts: readonly string[];
}
type SessionReadsMessage =
  | { readonly kind: 'post'; readonly operation: OperationId; readonly value: string }
  /** `token` is how many posts the answering replica must have. */
  | { readonly kind: 'read'; readonly operation: OperationId; readonly token: number }
  | { readonly kind: 'log'; readonly posts: readonly string[] }
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly response: SessionReadsResponse };
type SessionReadsTimer = 'replicate' | 'retry';

/** The state of a replica: its log. */
export interface SessionReadsDurable {
  readonly posts: readonly string[];
}
/** The state of a user. */
export interface SessionReadsVolatile {
  readonly open: { readonly operation: OperationId; readonly request: SessionReadsRequest } | null;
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

const idle: SessionReadsVolatile = { open: null, token: 0 };
const replicateTimer = setTimer('replicate', 10, 15);

/**
 * Node 0 is the leader, followed by the followers and then the users. Tokens are described in Terry et al. 1994, §4;
 * MongoDB and others use timestamps for them.
 */
export function sessionReads({ followers, broken }: SessionReadsOptions): SessionReads {
  const isReplica = (self: NodeId): boolean => self <= followers;
  const toFollowers = (message: SessionReadsMessage) =>
    Array.from({ length: followers }, (_, index) => send(index + 1, message));

  /** Sends the user's open request, and repeats it if no answer comes. */
  const ask = (durable: SessionReadsDurable, user: SessionReadsVolatile): Reaction => {
    if (user.open === null) return { durable, volatile: user, effects: [] };
    const { operation, request } = user.open;
    const question =
      request.kind === 'post'
        ? [send(leaderNode, { ...request, operation })]
        : toFollowers({ kind: 'read', operation, token: user.token });
    return { durable, volatile: user, effects: [...question, setTimer('retry', 30, 40)] };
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
        const held = posts.includes(value) ? posts : [...posts, value];
        const response: SessionReadsResponse = { kind: 'posted', posts: held };
        return { durable: { posts: held }, volatile, effects: [send(from, { kind: 'answer', operation, response })] };
      }
      case 'log':
        return message.posts.length > posts.length ? { ...unchanged, durable: { posts: message.posts } } : unchanged;
      case 'read': {
        // A replica that is behind what the user has already seen does not answer. Another replica may answer, or the
        // user asks again.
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
      volatile: { open: null, token: tokenAfter(response, volatile.token) },
      effects: [clearTimer('retry'), respond(operation, response)],
    };
  };
  const tokenAfter = ({ kind, posts }: SessionReadsResponse, token: number): number =>
    broken === (kind === 'posted' ? 'tokenIgnoresOwnPosts' : 'tokenIgnoresReads')
      ? token
      : Math.max(token, posts.length);

  const replicate = (durable: SessionReadsDurable, volatile: SessionReadsVolatile): Reaction => {
    const { posts } = durable;
    const logs = posts.length > 0 ? toFollowers({ kind: 'log', posts }) : [];
    return { durable, volatile, effects: [...logs, replicateTimer] };
  };

  return {
    name: 'Reads from followers',
    newDisk: () => ({ posts: [] }),
    boot: (_, { self }) => ({ volatile: idle, effects: self === leaderNode ? [replicateTimer] : [] }),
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
            return `Log(${postsText(message.posts)})`;
          case 'answer':
            return message.response.kind === 'posted' ? 'Posted' : `Posts(${postsText(message.response.posts)})`;
        }
      },
      describeMessage: (message) => {
        if (message.kind === 'log') return describeLogMessage(message.posts);
        if (message.kind === 'post') return { brief: `post ${message.value}`, noun: `post ${message.value}` };
        // A user’s earlier requests may still be under way, so the nouns say which one a message belongs to.
        const request = `(request ${message.operation + 1})`;
        if (message.kind === 'read') return { brief: 'posts?', noun: `read with token ${message.token} ${request}` };
        const { kind, posts } = message.response;
        if (kind === 'posted') return { brief: kind, noun: `answer “posted” ${request}` };
        return {
          brief: `has ${posts.length > 1 ? `${posts.length} posts` : postsText(posts)}`,
          noun: `answer “${postsText(posts)}” ${request}`,
        };
      },
      messageKind: createMessageKindLookup({ read: 'question', answer: 'answer' }),
      messageOnBoard: (message) => (message.kind === 'read' ? `posts? token ${message.token}` : undefined),
      timer: (timer) => `${timer} timer`,
      firings: ['log to send', 'logs to send'],
      timerSentence: (timer, node) => `${node} ${timer === 'replicate' ? 'sends its log' : 'tries again'}`,
      request: requestText,
      requestSentence: (request, node) =>
        `${node} ${request.kind === 'post' ? `posts ${request.value}` : 'reads the posts'}`,
      response: ({ kind, posts }) => (kind === 'posted' ? kind : `reads ${postsText(posts)}`),
      result: ({ kind, posts }) => (kind === 'posted' ? kind : postsText(posts)),
      role: ({ posts }, { open }) => {
        if (open) return 'waits';
        return posts.length > 0 ? `has ${postsText(posts)}` : null;
      },
      summary: (durable, volatile, self) =>
        isReplica(self) ? replicaSummary(durable, self === leaderNode && volatile !== null) : userSummary(volatile),
      nodeNoun: (self) => (self === leaderNode ? 'the leader' : undefined),
      node: (self) => {
        if (self === leaderNode) return 'Leader';
        if (isReplica(self)) return `Follower ${self}`;
        return ['Ann', 'Ben'][self - followers - 1] ?? `User ${self - followers}`;
      },
    },
  };
}

const postsText = (posts: readonly string[]): string => posts.join(', ') || 'nothing';
const requestText = (request: SessionReadsRequest): string =>
  request.kind === 'post' ? `post ${request.value}` : 'read';

const replicaSummary = ({ posts }: SessionReadsDurable, isInCharge: boolean): NodeSummary => ({
  isInCharge,
  row: { name: 'posts', cells: posts.map((text) => ({ text })), isOnDisk: true },
});

const userSummary = (user: SessionReadsVolatile | null): NodeSummary =>
  user === null
    ? {}
    : {
        facts: [
          ...(user.open ? [{ name: 'wants to', value: requestText(user.open.request) }] : []),
          { name: 'token', value: `${user.token}` },
        ],
      };
