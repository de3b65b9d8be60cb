import { expect, it } from 'vitest';
import { normaliseTranscript } from '#authoring/real-servers/normalise-transcript.ts';

it('replaces IDs and paths so that every run produces the same transcript', () => {
  const buildTranscript = (leaseId: string, memberId: string, folder: string) =>
    normaliseTranscript(
      [
        { atMs: 1, who: 'client', command: 'etcdctl lease grant 4', output: [`lease ${leaseId} granted with TTL(4s)`] },
        { atMs: 2, who: 'client', command: `etcdctl put job mine --lease=${leaseId}`, output: ['OK'] },
        { atMs: 3, who: 'operator', event: `${folder}/backup.db from member ${memberId}` },
      ],
      folder,
    );
  const transcript = buildTranscript('694d9b2c3b5a1b0c', '10276657743932975437', '/dev/shm/quorum-a');
  expect(buildTranscript('7a1d9b2c3b5a1bff', '89410276657743932975', '/dev/shm/quorum-b')).toEqual(transcript);
  expect(transcript.map(({ command, event }) => command ?? event)).toEqual([
    'etcdctl lease grant 4',
    'etcdctl put job mine --lease=id-1',
    'backup.db from member id-2',
  ]);
});
