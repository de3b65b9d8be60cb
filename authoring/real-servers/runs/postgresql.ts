/** Runs that show how PostgreSQL handles failovers, lost responses and prepared transactions, keyed by record ID. */
import type { ProxyLink } from '../proxy-link.ts';
import { PostgresCluster } from '../postgresql.ts';
import type { Recorder, RunScripts } from '../recorder.ts';

const SELECT_PAYMENTS_SQL = 'select n from paid order by n';
const joinLines = (output: string): string => output.replaceAll('\n', ', ');

export const postgresqlRuns: RunScripts = {
  'async-loses': async (recorder) => {
    const { database, link } = await startPrimaryAndStandby(recorder);
    const { primary, standby } = database;
    link.hold();
    recorder.event('network', 'what the primary sends to the standby is delayed');
    const { output } = await database.queryAndRecord('shop', primary, 'insert into paid values (20)');
    await database.crash(primary);
    link.cut();
    await database.promoteStandby();
    const rows = await database.queryAndRecord('shop', standby, SELECT_PAYMENTS_SQL);
    recorder.fact('answer', `The shop is told “${output}”.`);
    recorder.fact(
      'lost',
      `The new primary has ${joinLines(rows.output)}, so the confirmed payment is ${rows.output.includes('20') ? 'there' : 'lost'}.`,
    );
  },

  'sync-cancelled': async (recorder) => {
    const { database, link } = await startPrimaryAndStandby(recorder, { isSynchronous: true });
    const { primary, standby } = database;
    link.cut();
    recorder.event('network', 'the standby is cut off');
    const write = database.queryAndRecord('shop', primary, 'insert into paid values (20)');
    const countWaitingSql = `select count(*) from pg_stat_activity where wait_event = 'SyncRep'`;
    await database.waitForQueryResult(primary, countWaitingSql, '1');
    const cancelWaitSql = `select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'`;
    await database.queryAndRecord('operator', primary, cancelWaitSql);
    const { output } = await write;
    recorder.fact(
      'answer',
      `When the wait for the standby is cancelled, the shop is told ${output.includes('INSERT 0 1') ? '“INSERT 0 1”, with a warning' : 'that the write has failed'}.`,
    );
    const rowsBeforeCrash = await database.queryAndRecord('shop', primary, SELECT_PAYMENTS_SQL);
    recorder.fact('primary', `The primary now shows ${joinLines(rowsBeforeCrash.output)}.`);
    await database.crash(primary);
    await database.promoteStandby();
    const rows = await database.queryAndRecord('shop', standby, SELECT_PAYMENTS_SQL);
    recorder.fact(
      'lost',
      `After the failover, the payment of 20 is ${rows.output.includes('20') ? 'there' : 'lost, although replication was synchronous'}.`,
    );
  },

  'pg-own-write': async (recorder) => {
    const { database } = await startPrimaryAndStandby(recorder, { isSynchronous: true });
    const { primary, standby } = database;
    await database.queryAndRecord('operator', standby, 'select pg_wal_replay_pause()');
    await database.waitForQueryResult(standby, 'select pg_get_wal_replay_pause_state()', 'paused');
    const write = await database.queryAndRecord('Ann', primary, 'insert into paid values (20)');
    const read = await database.queryAndRecord('Ann', standby, SELECT_PAYMENTS_SQL);
    recorder.fact('answer', `The synchronous write is ${write.ok ? 'confirmed' : 'not confirmed'}.`);
    recorder.fact(
      'read',
      `Ann’s next read at the standby ${read.output.includes('20') ? 'shows' : 'does not show'} her own write.`,
    );
    const remoteApplySql = 'set synchronous_commit = remote_apply; insert into paid values (30)';
    const remoteApplyWrite = await database.queryAndRecord('Ann', primary, remoteApplySql, 2000);
    recorder.fact(
      'remote-apply',
      `With remote_apply, the write ${remoteApplyWrite.ok ? 'is confirmed at once' : 'is not confirmed before the standby shows it'}.`,
    );
    await database.queryAndRecord('operator', standby, 'select pg_wal_replay_resume()');
    await database.waitForQueryResult(standby, 'select count(*) from paid', '3');
    await database.queryAndRecord('Ann', standby, SELECT_PAYMENTS_SQL);
  },

  'commit-levels': async (recorder) => {
    const { database, link } = await startPrimaryAndStandby(recorder, { isSynchronous: true });
    const { primary, standby } = database;
    const findAcknowledgedLevels = async (levels: readonly string[], amount: number): Promise<string[]> => {
      const acknowledgedLevels: string[] = [];
      for (const level of levels) {
        const writeSql = `set synchronous_commit = ${level}; insert into paid values (${amount})`;
        if ((await database.queryAndRecord('shop', primary, writeSql, 2000)).ok) acknowledgedLevels.push(level);
      }
      return acknowledgedLevels;
    };
    const levels = ['off', 'local', 'remote_write', 'on', 'remote_apply'];
    await database.queryAndRecord('operator', standby, 'select pg_wal_replay_pause()');
    await database.waitForQueryResult(standby, 'select pg_get_wal_replay_pause_state()', 'paused');
    const levelsWithoutReplay = await findAcknowledgedLevels(levels, 20);
    recorder.fact(
      'received',
      `If the standby has received a change but does not show it yet, these levels confirm the write: ${levelsWithoutReplay.join(', ')}.`,
    );
    link.hold();
    recorder.event('network', 'what the primary sends to the standby is delayed');
    const levelsWithoutNetwork = await findAcknowledgedLevels(levels, 30);
    recorder.fact(
      'not-received',
      `If the change does not reach the standby, only these levels confirm the write: ${levelsWithoutNetwork.join(', ')}.`,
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
    const countCharges = async (table: string) =>
      (await database.queryAndRecord('bank', primary, `select count(*) from ${table}`)).output;

    const chargeSql = 'insert into charge values (40)';
    link.dropResponseTo('insert');
    const firstAttempt = await database.queryAndRecord('shop', shop, chargeSql);
    link.heal();
    recorder.fact(
      'answer',
      `The shop ${firstAttempt.ok ? 'is told that the charge succeeded' : 'loses the connection and gets no answer'}.`,
    );
    recorder.fact('charged', `The card has been charged ${formatTimes(await countCharges('charge'))} all the same.`);
    await database.queryAndRecord('shop', shop, chargeSql);
    recorder.fact('retry', `After a plain retry, it has been charged ${formatTimes(await countCharges('charge'))}.`);

    const chargeOnceSql = `insert into charge_once values ('order-7', 40) on conflict do nothing`;
    link.dropResponseTo('insert');
    await database.queryAndRecord('shop', shop, chargeOnceSql);
    link.heal();
    await database.queryAndRecord('shop', shop, chargeOnceSql);
    recorder.fact(
      'key',
      `With a key that names the purchase, it has been charged ${formatTimes(await countCharges('charge_once'))} after the retry.`,
    );
  },

  'in-doubt': async (recorder) => {
    const database = new PostgresCluster(recorder);
    const primary = await database.startPrimary();
    await database.query(
      primary,
      'create table seat (id int primary key, passenger text); insert into seat values (1, null)',
    );
    const prepareSql = `begin; update seat set passenger = 'Ann' where id = 1; prepare transaction 'trip-7'`;
    await database.queryAndRecord('coordinator', primary, prepareSql);
    recorder.event('coordinator', 'crashes before it has decided');
    const updateSql = `set lock_timeout = '1s'; update seat set passenger = 'Bob' where id = 1`;
    const updateWhilePrepared = await database.queryAndRecord('other', primary, updateSql);
    recorder.fact('blocked', `Nobody else ${updateWhilePrepared.ok ? 'has to wait' : 'can change the seat'}.`);
    await database.crash(primary);
    await database.start(primary);
    recorder.event('primary', 'is started again');
    const updateAfterRestart = await database.queryAndRecord('other', primary, updateSql);
    recorder.fact(
      'restart',
      `After the database has crashed and restarted, the lock is ${updateAfterRestart.ok ? 'gone' : 'still there'}.`,
    );
    await database.queryAndRecord('operator', primary, 'select gid from pg_prepared_xacts');
    await database.queryAndRecord('operator', primary, `rollback prepared 'trip-7'`);
    const updateAfterRollback = await database.queryAndRecord('other', primary, updateSql);
    recorder.fact(
      'decided',
      `As soon as an operator decides, the update ${updateAfterRollback.ok ? 'succeeds' : 'still fails'}.`,
    );
  },
};

const formatTimes = (count: string): string => (count === '1' ? 'once' : count === '2' ? 'twice' : `${count} times`);

/**
 * Starts a primary and its standby, and waits until both have the first payment (10). `link` carries their replication.
 */
async function startPrimaryAndStandby(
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
    await database.waitForQueryResult(primary, 'select sync_state from pg_stat_replication', 'sync');
  }
  await database.query(primary, 'insert into paid values (10)');
  await database.waitForQueryResult(database.standby, SELECT_PAYMENTS_SQL, '10');
  return { database, link };
}
