/**
 * Test scripts for the code blocks about conflicting writes: version checks, transactions and CRDTs. The shell helpers
 * are in `servers.sh` and `replication.sh`.
 */
import type { CodeBlockRun } from './block-run.ts';

const shopSetupScript = `start_postgresql
  psql -qc "create table product as select 42 id, 50 price, 'old' as text, 7 as version;
    create table coupon (product int, amount int)"`;

export const conflictBlocks: readonly CodeBlockRun[] = [
  {
    block: 'when-writes-collide#update-if-version',
    programs: ['PostgreSQL'],
    script: `${shopSetupScript}
      sql_with "'Ann'"; sql_with "'Ben'"; rows 'select text, version from product'`,
    expectedOutput: /UPDATE 1\nUPDATE 0\nAnn\|8/,
  },
  {
    block: 'when-writes-collide#sell-if-in-stock',
    programs: ['PostgreSQL'],
    script: `start_postgresql; rows 'create table stock as select 42 id, 1 pieces'
      (for _ in 1 2 3 4; do sql_with & done; wait) | sort; rows 'select pieces from stock'`,
    expectedOutput: /(UPDATE 0\n){3}UPDATE 1\n0\n/,
  },
  {
    block: 'orders-a-reader-may-see#serializable-in-postgresql',
    programs: ['PostgreSQL'],
    script: `start_postgresql; sed '/^--/a SHOW transaction_isolation;' "$BLOCK" | psql -XAt`,
    expectedOutput: /BEGIN\nserializable\nCOMMIT/,
  },
  {
    block: 'isolation-and-write-skew#retry-loop',
    programs: ['PostgreSQL', 'psycopg'],
    script: `${shopSetupScript}
      /usr/bin/python3 "$ROOT/authoring/real-servers/blocks/programs/coupon.py"`,
    expectedOutput: /attempts: 2, added: False, coupons: 0/,
  },
  {
    block: 'isolation-and-write-skew#lock-first',
    programs: ['PostgreSQL'],
    script: `${shopSetupScript}
      mkfifo ben; psql -Xq < ben > /dev/null & exec 3> ben
      echo 'begin; select from product for update; insert into coupon values (42, 15);' >&3
      wait_until is_true "select count(*) = 1 from pg_stat_activity where query like 'insert%'"
      psql -XAtf "$BLOCK" & ann=$!
      wait_until is_true "select count(*) = 1 from pg_stat_activity where wait_event_type = 'Lock'"
      echo 'commit;' >&3; wait $ann`,
    expectedOutput: /BEGIN\n50\n15\n/,
  },
  {
    block: 'data-that-merges#cart-in-yjs',
    programs: ['Yjs'],
    script: `with_yjs "const ann = new Y.Doc(), ben = new Y.Doc(), both = [ann, ben];
      const send = (from, to) => Y.applyUpdate(to, Y.encodeStateAsUpdate(from));
      ann.getMap('cart').set('tea', 1); send(ann, ben);" "
      for (const doc of both) console.log([...doc.getMap('cart').keys()].sort().join());
      for (const doc of both) doc.getMap('cart').set('nuts', 2);
      send(ann, ben); send(ben, ann); console.log(both.map((doc) => doc.getMap('cart').get('nuts')).join());"`,
    expectedOutput: /jam,nuts\njam,nuts\n2,2/,
  },
  {
    block: 'a-text-for-two#undo-in-yjs',
    programs: ['Yjs'],
    script: `with_yjs "const doc = new Y.Doc(), ben = new Y.Doc();
      ben.getText('description').insert(0, 'shoes'); const update = Y.encodeStateAsUpdate(ben);" "
      doc.getText('description').insert(0, 'new '); undoManager.undo();
      console.log('left: ' + doc.getText('description'));"`,
    expectedOutput: /left: shoes\n/,
  },
];
