/**
 * In these runs, Ann and Ben work on the same pair of shoes in concurrent transactions, changing the price or adding a
 * coupon. The runs show how PostgreSQL handles this at each isolation level.
 */
import { PostgresCluster } from '../postgresql.ts';
import { PsqlSession } from '../psql-session.ts';
import type { Recorder, RunScripts } from '../recorder.ts';

export const postgresqlIsolationRuns: RunScripts = {
  'write-skew': async (recorder) => {
    const { ann, ben, customer } = await startShop(recorder);
    await beginAndCheck('repeatable read', ann, ben);
    await ann.queryAndRecord('update product set price = 35');
    await ben.queryAndRecord('insert into coupon values (15)');
    const annCommit = await ann.queryAndRecord('commit');
    const benCommit = await ben.queryAndRecord('commit');
    recorder.fact(
      'commits',
      `At Repeatable Read, ${annCommit === benCommit ? 'both transactions commit' : 'one fails'}.`,
    );
    const amountToPay = await customer.queryAndRecord('select price - amount from product, coupon');
    recorder.fact('to-pay', `After that, a customer with the coupon pays ${amountToPay}.`);
  },

  'write-skew-refused': async (recorder) => {
    const { ann, ben } = await startShop(recorder);
    await beginAndCheck('serializable', ann, ben);
    await ann.queryAndRecord('update product set price = 35');
    await ben.queryAndRecord('insert into coupon values (15)');
    await ann.queryAndRecord('commit');
    const secondCommit = await ben.queryAndRecord('commit');
    recorder.fact(
      'refused',
      `At Serializable, the second commit ${secondCommit.includes('40001') ? 'fails with the code 40001' : 'succeeds'}.`,
    );
    await ben.queryAndRecord('begin isolation level serializable');
    const price = await ben.queryAndRecord('select price from product');
    recorder.fact('again', `When Ben starts again, he reads a price of ${price}.`);
    await ben.queryAndRecord('rollback');
  },

  'lock-then-read': async (recorder) => {
    const { database, ann, ben } = await startShop(recorder);
    const { primary } = database;
    const countCouponsAnnSees = async (level: string): Promise<string> => {
      await ben.queryAndRecord(`begin isolation level ${level}`);
      await ann.queryAndRecord(`begin isolation level ${level}`);
      await ben.queryAndRecord('select price from product for update');
      const annLockRequest = ann.queryAndRecord('select price from product for update');
      await database.waitForQueryResult(
        primary,
        `select count(*) from pg_stat_activity where wait_event_type = 'Lock'`,
        '1',
      );
      recorder.event('Ann', 'waits for Ben’s lock');
      await ben.queryAndRecord('insert into coupon values (15)');
      await ben.queryAndRecord('commit');
      await annLockRequest;
      const couponCount = await ann.queryAndRecord('select count(*) from coupon');
      await ann.queryAndRecord('rollback');
      return couponCount;
    };
    const readCommittedCount = await countCouponsAnnSees('read committed');
    recorder.fact(
      'read-committed',
      `At Read Committed, Ann ${describeCouponVisibility(readCommittedCount)} after she has waited for the lock.`,
    );
    await database.query(primary, 'delete from coupon');
    const repeatableReadCount = await countCouponsAnnSees('repeatable read');
    recorder.fact(
      'repeatable-read',
      `At Repeatable Read, she ${describeCouponVisibility(repeatableReadCount)}, although she has waited too.`,
    );
  },

  'lost-update': async (recorder) => {
    const { ann, ben } = await startShop(recorder);
    const updatePriceConcurrently = async (level: string): Promise<string> => {
      await ann.queryAndRecord(`begin isolation level ${level}`);
      await ben.queryAndRecord(`begin isolation level ${level}`);
      await ann.queryAndRecord('select price from product');
      await ben.queryAndRecord('select price from product');
      await ann.queryAndRecord('update product set price = 45');
      await ann.queryAndRecord('commit');
      const benUpdate = await ben.queryAndRecord('update product set price = 48');
      await ben.queryAndRecord('commit');
      return benUpdate;
    };
    const readCommittedOutput = await updatePriceConcurrently('read committed');
    recorder.fact(
      'read-committed',
      `At Read Committed, Ben’s update ${readCommittedOutput.includes('UPDATE 1') ? 'replaces Ann’s price, which he has never seen' : 'fails'}.`,
    );
    const repeatableReadOutput = await updatePriceConcurrently('repeatable read');
    recorder.fact(
      'repeatable-read',
      `At Repeatable Read, the same update ${repeatableReadOutput.includes('40001') ? 'fails with the code 40001' : 'succeeds'}.`,
    );
  },
};

/**
 * Starts the shop's database, and opens a session for each person. The shoes cost the shop 30, so they must never sell
 * for less. Their price starts at 50, and there's no coupon yet.
 */
async function startShop(recorder: Recorder) {
  const database = new PostgresCluster(recorder);
  const primary = await database.startPrimary();
  await database.query(
    primary,
    'create table product (price int); insert into product values (50); create table coupon (amount int)',
  );
  const openSession = (who: string) => new PsqlSession(recorder, who, primary);
  return { database, ann: openSession('Ann'), ben: openSession('Ben'), customer: openSession('customer') };
}

const describeCouponVisibility = (couponCount: string): string =>
  couponCount === '0' ? 'does not see Ben’s coupon' : 'sees Ben’s coupon';

/** Ann checks for coupons before she lowers the price, and Ben checks the price before he adds a coupon. */
async function beginAndCheck(level: string, ann: PsqlSession, ben: PsqlSession): Promise<void> {
  await ann.queryAndRecord(`begin isolation level ${level}`);
  await ben.queryAndRecord(`begin isolation level ${level}`);
  await ann.queryAndRecord('select count(*) from coupon');
  await ben.queryAndRecord('select price from product');
}
