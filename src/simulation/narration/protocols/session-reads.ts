import { counted } from '#base/plural.ts';
import { listed } from '#base/format-list.ts';
import type { SessionReads } from '#simulation/protocols/session-reads/protocol.ts';
import {
  ignores,
  ignoresLateAnswer,
  recurring,
  routine,
  type ProtocolWords,
} from '#simulation/narration/move-narration.ts';

const few = (posts: readonly string[]): string =>
  posts.length > 3 ? `${posts.length} posts` : listed(posts) || 'nothing';

export const sessionReadsWords: ProtocolWords<SessionReads> = {
  message: (step, message) => {
    const { name, sender, was, is, sent, response } = step;
    const { posts } = is.durable;
    const added = posts.slice(was.durable.posts.length);
    switch (message.kind) {
      case 'post':
        return added.length === 0
          ? routine(`${name} just acknowledges ${sender}’s post ${message.value}, because it’s already stored`)
          : `${name} stores and acknowledges ${sender}’s post ${message.value}, because it doesn’t wait for followers`;
      case 'log':
        return added.length === 0
          ? ignores(step, 'it has all of these posts')
          : `${name} stores ${few(added)}, because ${sender}’s log is longer than its own`;
      case 'read': {
        const token = `${sender}’s token requires ${counted(message.token, 'post')}`;
        return sent.length === 0
          ? recurring(`${name} doesn’t respond, because ${token}, and it has ${posts.length || 'none'}`)
          : routine(
              `${name} returns “${few(posts)}”, because that’s all it has, and ${sender}’s token of ${message.token} is satisfied`,
            );
      }
      case 'answer': {
        if (response === undefined) return ignoresLateAnswer(step);
        const { token } = is.volatile;
        const change = token === was.volatile.token ? `stays at ${token}` : `rises to ${token}`;
        return response.kind === 'posted'
          ? `${name} counts the post as done, because ${sender} acknowledges it, and the token ${change}`
          : `${name} sees ${few(response.posts)}, because ${sender} responds first, and the token ${change}`;
      }
    }
  },
};
