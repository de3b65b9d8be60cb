import { describe, expect, it } from 'vitest';
import { findClientsWithLock, zooKeeperEntry } from '#simulation/protocols/zookeeper/entry.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = zooKeeperEntry.example();
/** The IDs of the protocol's rules that can be switched off. */
const brokenRules = Object.keys(zooKeeperEntry.brokenRules);

describe('ZooKeeper’s lock recipe', () => {
  it('can make two clients believe that they hold the lock', () => {
    // `findClientsWithLock` lists the clients that believe they hold the lock, even if their session has expired.
    expect(
      search(systemOf(example.config, example.within), (world) => findClientsWithLock(world).length > 1, {
        limit: 50_000,
      }).kind,
    ).toBe('found');
  });

  it('shows each client’s lock node, and the lock node that the client is watching', () => {
    // Client 3 holds the lock at the start, and the broken rule makes every waiting client watch the holder's lock
    // node.
    const thunderingHerdConfig = zooKeeperEntry.example('everyoneWatchesTheLock', undefined, { holder: 3 }).config;
    // `requests` is indexed by node: ZooKeeper is node 0, followed by clients 1 to 3.
    const config = {
      ...thunderingHerdConfig,
      requests: [[], ['lock' as const], ['lock' as const], ['unlock' as const]],
    };
    // In the summaries, `Client 3:1 current` means that Client 3 owns lock-1, which is first in the queue.
    expectSummaries(config, [
      ['Client 1 asks: lock'],
      ['Client 2 asks: lock'],
      ['Deliver create lock- from Client 1 to ZooKeeper'],
      [
        'Deliver create lock- from Client 2 to ZooKeeper',
        'ZooKeeper: locks [Client 3:1 current, Client 1:2, Client 2:3] (on disk)',
      ],
      ['Deliver created lock-2 from ZooKeeper to Client 1', 'Client 1: created lock-2'],
      ['Deliver created lock-3 from ZooKeeper to Client 2'],
      ['Deliver is lock-2 first? from Client 1 to ZooKeeper'],
      [
        'Deliver is lock-3 first? from Client 2 to ZooKeeper',
        'ZooKeeper: client 1 watches lock-1; client 2 watches lock-1; locks [Client 3:1 current, Client 1:2, Client 2:3] (on disk)',
      ],
      ['Client 3 asks: unlock'],
      [
        'Deliver delete lock-1 from Client 3 to ZooKeeper',
        'ZooKeeper: locks [Client 1:2 current, Client 2:3] (on disk)',
      ],
      ['Deliver lock-1 is gone from ZooKeeper to Client 1'],
      ['Deliver is lock-2 first? from Client 1 to ZooKeeper'],
      ['Deliver yes, first from ZooKeeper to Client 1', 'Client 1: in charge; created lock-2'],
      [
        'ZooKeeper’s timer for client 1 fires',
        'ZooKeeper: expired clients 1 (on disk); locks [Client 2:3 current] (on disk)',
      ],
    ]);
  });

  it('matches the recorded transcript', () => {
    // Client 1 is paused for long enough that its session expires.
    const faults = [
      { at: 12, move: { kind: 'pause', node: 1 } },
      { at: 57, move: { kind: 'resume', node: 1 } },
    ] as const;
    const config = { ...example.config, size: 3, requests: [[], ['lock' as const], ['lock' as const]] };
    const slowLink = { between: [0, 2], link: { latency: [2, 3], loss: 0, duplication: 0 } } as const;
    const scheduleOptions = {
      link: { latency: [1, 2], loss: 0, duplication: 0 },
      links: [slowLink],
      thinkTime: [0, 0],
      faults,
    } as const;
    // The timed run uses seed 4, and shows up to 51 moves.
    expectGolden(zooKeeperEntry, [
      formatTitledTranscript(
        'The holder is paused past its session; the next one holds the lock, and both believe it',
        config,
        takeTimedMoves(config, 4, scheduleOptions, 51),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(zooKeeperEntry, rule)),
    ]);
  });
});
