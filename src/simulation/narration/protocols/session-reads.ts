import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { SessionReads } from '#simulation/protocols/session-reads/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRecurring,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

const formatPosts = (posts: readonly string[]): string =>
  posts.length > 3 ? `${posts.length} posts` : formatList(posts) || 'nothing';

/**
 * Narrates session reads. A session's `token` is the number of posts that a replica must have before it can serve that
 * session's reads. `clientResponse` is the result that a user gets when an `answer` completes their request.
 */
export const sessionReadsNarration: ProtocolNarration<SessionReads> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter, sentMessages, clientResponse } = step;
    const { posts } = stateAfter.durable;
    const newPosts = posts.slice(stateBefore.durable.posts.length);
    switch (message.kind) {
      case 'post':
        return newPosts.length === 0
          ? markRoutine(`${name} just acknowledges ${senderName}’s post ${message.value}, because it’s already stored`)
          : `${name} stores and acknowledges ${senderName}’s post ${message.value}, because it doesn’t wait for followers`;
      case 'log':
        return newPosts.length === 0
          ? describeIgnoredMessage(step, 'it has all of these posts')
          : `${name} stores ${formatPosts(newPosts)}, because ${senderName}’s log is longer than its own`;
      case 'read': {
        const tokenClause = `${senderName}’s token requires ${formatCount(message.token, 'post')}`;
        return sentMessages.length === 0
          ? markRecurring(`${name} doesn’t respond, because ${tokenClause}, and it has ${posts.length || 'none'}`)
          : markRoutine(
              `${name} returns “${formatPosts(posts)}”, because that’s all it has, and ${senderName}’s token of ${message.token} is satisfied`,
            );
      }
      case 'answer': {
        if (clientResponse === undefined) return describeLateReply(step);
        const { token } = stateAfter.volatile;
        const tokenChange = token === stateBefore.volatile.token ? `stays at ${token}` : `rises to ${token}`;
        return clientResponse.kind === 'posted'
          ? `${name} counts the post as done, because ${senderName} acknowledges it, and the token ${tokenChange}`
          : `${name} sees ${formatPosts(clientResponse.posts)}, because ${senderName} responds first, and the token ${tokenChange}`;
      }
    }
  },
};
