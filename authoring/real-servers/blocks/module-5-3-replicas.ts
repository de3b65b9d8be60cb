/**
 * Test scripts for the code blocks about caches, read models and followers. The shell helpers are in `servers.sh` and
 * `replication.sh`.
 */
import type { CodeBlockRun } from './block-run.ts';

const shopSetupScript = `start_postgresql
  psql -qc 'create table product (id int primary key, price int, listed bool, version int);
    create table bargains (like product including all); create table outbox (event jsonb)'`;

export const replicaBlocks: readonly CodeBlockRun[] = [
  {
    block: 'copies-that-disagree#expire-after-a-minute',
    programs: ['Python', 'Redis'],
    script: `start_redis; with_redis 'cache = redis.Redis()' ''; redis-cli get price:7; redis-cli ttl price:7`,
    expectedOutput: /^40\n(60|5\d)\n/m,
  },
  {
    block: 'splitting-the-data#find-the-slot',
    programs: ['Redis'],
    script: 'start_redis --cluster-enabled yes; bash "$BLOCK"',
    expectedOutput: /^(\d+)\n\1$/m,
  },
  {
    block: 'copies-that-disagree#apply-if-newer',
    programs: ['PostgreSQL'],
    script: `${shopSetupScript}
      rows 'insert into bargains values (42, 40, true, 7)' > /dev/null; sql_with; sql_with
      rows 'update bargains set price = 30, version = 9'; sql_with; rows 'delete from bargains'; sql_with`,
    expectedOutput: /INSERT 0 1\nINSERT 0 0\nUPDATE 1\nINSERT 0 0\nDELETE 1\nINSERT 0 1/,
  },
  {
    block: 'building-a-read-model#change-with-event',
    programs: ['PostgreSQL'],
    script: `${shopSetupScript}
      rows 'insert into product values (42, 40, true, 7)'; sql_with; rows 'table outbox'`,
    expectedOutput: /"id": 42, "price": 35, "listed": true, "version": 8/,
  },
  {
    block: 'building-a-read-model#apply-any-event',
    programs: ['PostgreSQL'],
    script: `${shopSetupScript}
      rows 'insert into bargains values (42, 40, true, 7)'; sql_with; sql_with; rows 'table bargains'`,
    expectedOutput: /INSERT 0 0\n42\|35\|f\|9/,
  },
  {
    block: 'building-a-read-model#find-drift',
    programs: ['PostgreSQL'],
    script: `${shopSetupScript}
      rows 'insert into product values (1, 40, true, 7), (2, 40, true, 7), (3, 40, true, 7)'
      rows 'insert into bargains values (1, 40, true, 7), (2, 35, true, 7), (4, 40, true, 7)'
      echo "differ: $(psql -XAtf "$BLOCK" | sort | xargs)"`,
    expectedOutput: /differ: 2 3 4\n/,
  },
  {
    block: 'when-postgresql-says-saved#page-views-do-not-wait',
    programs: ['PostgreSQL'],
    script: `start_postgresql; rows 'create table page as select 42 id, 0 views'
      rows "alter system set synchronous_standby_names = 'ANY 1 (b, c)'" 'select pg_reload_conf()'
      wait_until is_true "select current_setting('synchronous_standby_names') <> ''"
      sql_with; echo 'page views do not wait'
      psql -c 'insert into page values (1, 0)' & order=$!
      wait_until is_true "select count(*) = 1 from pg_stat_activity where wait_event = 'SyncRep'"; echo 'others wait'
      start_follower c 5433; wait $order`,
    expectedOutput: /COMMIT\npage views do not wait\nothers wait\nINSERT 0 1/,
  },
  {
    block: 'what-a-session-expects#compare-positions',
    programs: ['PostgreSQL'],
    script: `start_postgresql; start_follower b 5433
      PGPORT=5433 rows 'select pg_wal_replay_pause()'; rows "create table profile as select 'Oak Street' address"
      position=$(rows "$(sed -n 2p "$BLOCK")")
      check=$(sed -n "5s|[$]1|'$position'|p" "$BLOCK")
      export PGPORT=5433; rows "$check"; rows 'select pg_wal_replay_resume()' > /dev/null
      wait_until is_true "$check"; rows 'table profile'`,
    expectedOutput: /\nf\nOak Street/,
  },
  {
    block: 'measuring-replication-lag#lag-on-the-leader',
    programs: ['PostgreSQL'],
    script: `start_postgresql; rows 'create role watcher login in role pg_monitor' 'create role other login'
      export PGDATABASE=postgres
      start_follower b 5433; PGPORT=5433 rows 'select pg_wal_replay_pause()'; rows 'create table orders as select 1 id'
      is_stored() { PGUSER=watcher psql -XAtf "$BLOCK" | grep -q '^b|0|[1-9]'; }
      wait_until is_stored; echo "other: $(PGUSER=other psql -XAtf "$BLOCK")"
      as_postgres pg_ctl stop -s -D postgresql -m immediate
      PGPORT=5433 rows 'select pg_promote()' 'table orders'`,
    expectedOutput: /other: b\|\|\nt\n1\n/,
  },
  {
    block: 'measuring-replication-lag#heartbeat-row',
    programs: ['PostgreSQL'],
    script: `start_postgresql; rows 'create table heartbeat as select now() written'; start_follower b 5433; sql_with
      age_is() { is_true "select age $1 from ($(sed -n '$s/;//p' "$BLOCK")) beat" -p 5433; }
      beat_until() { rows "$(grep ^UPDATE "$BLOCK")" && age_is "$1"; }
      wait_until beat_until "< '1 s'"
      wait_until is_true "select now() - pg_last_xact_replay_timestamp() > '2 s'" -p 5433
      disconnect_follower 5433; wait_until beat_until "> '3 s'"
      echo "the heartbeat is old, and the follower's own lag is $(PGPORT=5433 rows \\
        'select pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn()')"`,
    expectedOutput: /the heartbeat is old, and the follower's own lag is 0\n/,
  },
];
