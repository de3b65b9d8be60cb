import { expect, it } from 'vitest';
import { normaliseTranscript } from '#authoring/field/normalise-transcript.ts';

it('replaces identifiers and paths by names that are the same in every pass', () => {
  const transcript = (lease: string, member: string, folder: string) =>
    normaliseTranscript(
      [
        { atMs: 1, who: 'client', command: 'etcdctl lease grant 4', output: [`lease ${lease} granted with TTL(4s)`] },
        { atMs: 2, who: 'client', command: `etcdctl put job mine --lease=${lease}`, output: ['OK'] },
        { atMs: 3, who: 'operator', event: `${folder}/backup.db from member ${member}` },
      ],
      folder,
    );
  const once = transcript('694d9b2c3b5a1b0c', '10276657743932975437', '/dev/shm/quorum-a');
  expect(transcript('7a1d9b2c3b5a1bff', '89410276657743932975', '/dev/shm/quorum-b')).toEqual(once);
  expect(once.map(({ command, event }) => command ?? event)).toEqual([
    'etcdctl lease grant 4',
    'etcdctl put job mine --lease=id-1',
    'backup.db from member id-2',
  ]);
});
