import type { ProxyLink } from '../proxy-link.ts';
import { PostgresCluster } from '../postgresql.ts';
import type { Recorder, RunScripts } from '../recorder.ts';

const payments = 'select n from paid order by n';
const inOneLine = (output: string): string => output.replaceAll('\n', ', ');

export const postgresqlRuns: RunScripts = {
  'async-loses': async (recorder) => {
    const { database, link } = await startPair(recorder);
    const { primary, standby } = database;
    link.hold();
    recorder.event('network', 'what the primary sends to the standby is delayed');
    const { output } = await database.type('shop', primary, 'insert into paid values (20)');
    await database.crash(primary);
    link.cut();
    await database.promoteStandby();
    const rows = await database.type('shop', standby, payments);
    recorder.fact('answer', `The shop is told “${output}”.`);
    recorder.fact(
      'lost',
      `The new primary has ${inOneLine(rows.output)}, so the confirmed payment is ${rows.output.includes('20') ? 'there' : 'lost'}.`,
    );
  },

  'sync-cancelled': async (recorder) => {
    const { database, link } = await startPair(recorder, { isSynchronous: true });
    const { primary, standby } = database;
    link.cut();
    recorder.event('network', 'the standby is cut off');
    const write = database.type('shop', primary, 'insert into paid values (20)');
    const waiting = `select count(*) from pg_stat_activity where wait_event = 'SyncRep'`;
    await database.until(primary, waiting, '1');
    const cancel = `select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'`;
    await database.type('operator', primary, cancel);
    const { output } = await write;
    recorder.fact(
      'answer',
      `When the wait for the standby is cancelled, the shop is told ${output.includes('INSERT 0 1') ? '“INSERT 0 1”, with a warning' : 'that the write has failed'}.`,
    );
    const before = await database.type('shop', primary, payments);
    recorder.fact('primary', `The primary now shows ${inOneLine(before.output)}.`);
    await database.crash(primary);
    await database.promoteStandby();
    const rows = await database.type('shop', standby, payments);
    recorder.fact(
      'lost',
      `After the failover, the payment of 20 is ${rows.output.includes('20') ? 'there' : 'lost, although replication was synchronous'}.`,
    );
  },

  'pg-own-write': async (recorder) => {
    const { database } = await startPair(recorder, { isSynchronous: true });
    const { primary, standby } = database;
    await database.type('operator', standby, 'select pg_wal_replay_pause()');
    await database.until(standby, 'select pg_get_wal_replay_pause_state()', 'paused');
    const write = await database.type('Ann', primary, 'insert into paid values (20)');
    const read = await database.type('Ann', standby, payments);
    recorder.fact('answer', `The synchronous write is ${write.ok ? 'confirmed' : 'not confirmed'}.`);
    recorder.fact(
      'read',
      `Ann’s next read at the standby ${read.output.includes('20') ? 'shows' : 'does not show'} her own write.`,
    );
    const apply = 'set synchronous_commit = remote_apply; insert into paid values (30)';
    const slower = await database.type('Ann', primary, apply, 2000);
    recorder.fact(
      'remote-apply',
      `With remote_apply, the write ${slower.ok ? 'is confirmed at once' : 'is not confirmed before the standby shows it'}.`,
    );
    await database.type('operator', standby, 'select pg_wal_replay_resume()');
    await database.until(standby, 'select count(*) from paid', '3');
    await database.type('Ann', standby, payments);
  },

  'commit-levels': async (recorder) => {
    const { database, link } = await startPair(recorder, { isSynchronous: true });
    const { primary, standby } = database;
    const answered = async (levels: readonly string[], amount: number): Promise<string[]> => {
      const confirmed: string[] = [];
      for (const level of levels) {
        const write = `set synchronous_commit = ${level}; insert into paid values (${amount})`;
        if ((await database.type('shop', primary, write, 2000)).ok) confirmed.push(level);
      }
      return confirmed;
    };
    const levels = ['off', 'local', 'remote_write', 'on', 'remote_apply'];
    await database.type('operator', standby, 'select pg_wal_replay_pause()');
    await database.until(standby, 'select pg_get_wal_replay_pause_state()', 'paused');
    const withoutReplay = await answered(levels, 20);
    recorder.fact(
      'received',
      `If the standby has received a change but does not show it yet, these levels confirm the write: ${withoutReplay.join(', ')}.`,
    );
    link.hold();
    recorder.event('network', 'what the primary sends to the standby is delayed');
    const withoutNetwork = await answered(levels, 30);
    recorder.fact(
      'not-received',
      `If the change does not reach the standby, only these levels confirm the write: ${withoutNetwork.join(', ')}.`,
    );
  },

  'answer-lost': async (recorder) => {
    const database = new PostgresCluster(recorder);
    const primary = await database.startPrimary();
    await database.query(
      primary,
      'create table charge (amount int); create table charge_once (purchase text primary key, amount int)',
    );
    const { link, shop } = await database.openLinkForClients();
    const chargesIn = async (table: string) =>
      (await database.type('bank', primary, `select count(*) from ${table}`)).output;

    const charge = 'insert into charge values (40)';
    link.loseAnswerTo('insert');
    const lost = await database.type('shop', shop, charge);
    link.heal();
    recorder.fact(
      'answer',
      `The shop ${lost.ok ? 'is told that the charge succeeded' : 'loses the connection and gets no answer'}.`,
    );
    recorder.fact('charged', `The card has been charged ${timesIn(await chargesIn('charge'))} all the same.`);
    await database.type('shop', shop, charge);
    recorder.fact('retry', `After a plain retry, it has been charged ${timesIn(await chargesIn('charge'))}.`);

    const chargeOnce = `insert into charge_once values ('order-7', 40) on conflict do nothing`;
    link.loseAnswerTo('insert');
    await database.type('shop', shop, chargeOnce);
    link.heal();
    await database.type('shop', shop, chargeOnce);
    recorder.fact(
      'key',
      `With a key that names the purchase, it has been charged ${timesIn(await chargesIn('charge_once'))} after the retry.`,
    );
  },

  'in-doubt': async (recorder) => {
    const database = new PostgresCluster(recorder);
    const primary = await database.startPrimary();
    await database.query(
      primary,
      'create table seat (id int primary key, passenger text); insert into seat values (1, null)',
    );
    const prepare = `begin; update seat set passenger = 'Ann' where id = 1; prepare transaction 'trip-7'`;
    await database.type('coordinator', primary, prepare);
    recorder.event('coordinator', 'crashes before it has decided');
    const update = `set lock_timeout = '1s'; update seat set passenger = 'Bob' where id = 1`;
    const blocked = await database.type('other', primary, update);
    recorder.fact('blocked', `Nobody else ${blocked.ok ? 'has to wait' : 'can change the seat'}.`);
    await database.crash(primary);
    await database.start(primary);
    recorder.event('primary', 'is started again');
    const stillBlocked = await database.type('other', primary, update);
    recorder.fact(
      'restart',
      `After the database has crashed and restarted, the lock is ${stillBlocked.ok ? 'gone' : 'still there'}.`,
    );
    await database.type('operator', primary, 'select gid from pg_prepared_xacts');
    await database.type('operator', primary, `rollback prepared 'trip-7'`);
    const free = await database.type('other', primary, update);
    recorder.fact('decided', `As soon as an operator decides, the update ${free.ok ? 'succeeds' : 'still fails'}.`);
  },
};

const timesIn = (count: string): string => (count === '1' ? 'once' : count === '2' ? 'twice' : `${count} times`);

/** A primary and its standby, with one payment that both have. */
async function startPair(
  recorder: Recorder,
  { isSynchronous = false } = {},
): Promise<{ readonly database: PostgresCluster; readonly link: ProxyLink }> {
  const database = new PostgresCluster(recorder);
  const primary = await database.startPrimary();
  const link = await database.startStandby();
  await database.query(primary, 'create table paid (n int)');
  if (isSynchronous) {
    await database.query(primary, `alter system set synchronous_standby_names = 'standby'`);
    await database.query(primary, 'select pg_reload_conf()');
    await database.until(primary, 'select sync_state from pg_stat_replication', 'sync');
  }
  await database.query(primary, 'insert into paid values (10)');
  await database.until(database.standby, payments, '10');
  return { database, link };
}
