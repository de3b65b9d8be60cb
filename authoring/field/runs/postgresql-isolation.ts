/**
 * Ann and Ben change the price of the same shoes, each in a transaction of their own. The runs show what PostgreSQL does
 * about it at each isolation level.
 */
import { PostgresCluster } from '../postgresql.ts';
import { PsqlSession } from '../psql-session.ts';
import type { Recorder, RunScripts } from '../recorder.ts';

export const postgresqlIsolationRuns: RunScripts = {
  'write-skew': async (recorder) => {
    const { ann, ben, customer } = await openPriceList(recorder);
    await checkBoth('repeatable read', ann, ben);
    await ann.type('update product set price = 35');
    await ben.type('insert into coupon values (15)');
    const first = await ann.type('commit');
    const second = await ben.type('commit');
    recorder.fact('commits', `At Repeatable Read, ${first === second ? 'both transactions commit' : 'one fails'}.`);
    const toPay = await customer.type('select price - amount from product, coupon');
    recorder.fact('to-pay', `After that, a customer with the coupon pays ${toPay}.`);
  },

  'write-skew-refused': async (recorder) => {
    const { ann, ben } = await openPriceList(recorder);
    await checkBoth('serializable', ann, ben);
    await ann.type('update product set price = 35');
    await ben.type('insert into coupon values (15)');
    await ann.type('commit');
    const refused = await ben.type('commit');
    recorder.fact(
      'refused',
      `At Serializable, the second commit ${refused.includes('40001') ? 'fails with the code 40001' : 'succeeds'}.`,
    );
    await ben.type('begin isolation level serializable');
    const price = await ben.type('select price from product');
    recorder.fact('again', `When Ben starts again, he reads a price of ${price}.`);
    await ben.type('rollback');
  },

  'lock-then-read': async (recorder) => {
    const { database, ann, ben } = await openPriceList(recorder);
    const { primary } = database;
    const couponsThatAnnSees = async (level: string): Promise<string> => {
      await ben.type(`begin isolation level ${level}`);
      await ann.type(`begin isolation level ${level}`);
      await ben.type('select price from product for update');
      const waiting = ann.type('select price from product for update');
      await database.until(primary, `select count(*) from pg_stat_activity where wait_event_type = 'Lock'`, '1');
      recorder.event('Ann', 'waits for Ben’s lock');
      await ben.type('insert into coupon values (15)');
      await ben.type('commit');
      await waiting;
      const coupons = await ann.type('select count(*) from coupon');
      await ann.type('rollback');
      return coupons;
    };
    const committed = await couponsThatAnnSees('read committed');
    recorder.fact('read-committed', `At Read Committed, Ann ${seesIt(committed)} after she has waited for the lock.`);
    await database.query(primary, 'delete from coupon');
    const repeatable = await couponsThatAnnSees('repeatable read');
    recorder.fact('repeatable-read', `At Repeatable Read, she ${seesIt(repeatable)}, although she has waited too.`);
  },

  'lost-update': async (recorder) => {
    const { ann, ben } = await openPriceList(recorder);
    const saveBoth = async (level: string): Promise<string> => {
      await ann.type(`begin isolation level ${level}`);
      await ben.type(`begin isolation level ${level}`);
      await ann.type('select price from product');
      await ben.type('select price from product');
      await ann.type('update product set price = 45');
      await ann.type('commit');
      const saved = await ben.type('update product set price = 48');
      await ben.type('commit');
      return saved;
    };
    const committed = await saveBoth('read committed');
    recorder.fact(
      'read-committed',
      `At Read Committed, Ben’s update ${committed.includes('UPDATE 1') ? 'replaces Ann’s price, which he has never seen' : 'fails'}.`,
    );
    const repeatable = await saveBoth('repeatable read');
    recorder.fact(
      'repeatable-read',
      `At Repeatable Read, the same update ${repeatable.includes('40001') ? 'fails with the code 40001' : 'succeeds'}.`,
    );
  },
};

/** The shoes cost the shop 30, so nobody may get them for less. They are sold for 50, and there is no coupon yet. */
async function openPriceList(recorder: Recorder) {
  const database = new PostgresCluster(recorder);
  const primary = await database.startPrimary();
  await database.query(
    primary,
    'create table product (price int); insert into product values (50); create table coupon (amount int)',
  );
  const open = (who: string) => new PsqlSession(recorder, who, primary);
  return { database, ann: open('Ann'), ben: open('Ben'), customer: open('customer') };
}

const seesIt = (coupons: string): string => (coupons === '0' ? 'does not see Ben’s coupon' : 'sees Ben’s coupon');

/** Ann looks for coupons before she lowers the price, and Ben looks at the price before he adds a coupon. */
async function checkBoth(level: string, ann: PsqlSession, ben: PsqlSession): Promise<void> {
  await ann.type(`begin isolation level ${level}`);
  await ben.type(`begin isolation level ${level}`);
  await ann.type('select count(*) from coupon');
  await ben.type('select price from product');
}
