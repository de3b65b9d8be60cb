/** Test scripts for the PostgreSQL code blocks in module 5.1. */
import type { CodeBlockRun } from './block-run.ts';

/**
 * Describes a test that starts PostgreSQL and runs `setupSql` before `script`. In a script, `sql_with` (from
 * `servers.sh`) runs the block in psql, with its arguments as `$1`, `$2` and so on.
 */
const createPostgresRun = (block: string, setupSql: string, script: string, expectedOutput: RegExp): CodeBlockRun => ({
  block,
  programs: ['PostgreSQL'],
  script: `start_postgresql -c shared_preload_libraries=pg_stat_statements; psql -q -c "${setupSql}"\n${script}`,
  expectedOutput,
});

const paymentsTableSql = `create table payments
  (key text primary key, amount int, card_token text, created_at timestamptz, state text, answer text)`;
const outboxTableSql = 'create table outbox (id uuid primary key, payload jsonb, created_at timestamptz default now())';
const customersTableSql =
  "create table customers as select n as id, 'name ' || n as name from generate_series(1, 100) n";

export const fundamentalsQueries: readonly CodeBlockRun[] = [
  createPostgresRun(
    'doing-it-twice-safely#claim-the-key',
    paymentsTableSql,
    `for n in $(seq 8); do sql_with "'ann-1'" "'card'" & done | sort | uniq -c`,
    /7 INSERT 0 0\n +1 INSERT 0 1/,
  ),
  createPostgresRun(
    'doing-it-twice-safely#store-the-answer',
    `${paymentsTableSql}; insert into payments (key, state) values ('ann-1', 'started'), ('ben-1', 'started')`,
    `sql_with "'ann-1'" "'paid'"; psql -Atc 'select key, state, answer from payments order by key'`,
    /ann-1\|done\|paid\nben-1\|started\|\n/,
  ),
  createPostgresRun(
    'doing-it-twice-safely#order-with-its-key',
    'create table orders (id serial, key text unique, item text)',
    `for n in $(seq 8); do sql_with "'ann-1'" "'shoes'" & done | sort | uniq -c`,
    /7 INSERT 0 0\n +1 INSERT 0 1/,
  ),
  createPostgresRun(
    'acting-on-old-data#sell-in-one-step',
    'create table items as select 7 as id, 1 as stock',
    'for n in $(seq 8); do sql_with 7 & done | sort | uniq -c',
    /7 UPDATE 0\n +1 UPDATE 1/,
  ),
  createPostgresRun(
    'the-slowest-reply-decides#one-query-for-all',
    customersTableSql,
    // `$1` is an ID in one statement and an array in the other, so each is prepared separately.
    `sed 's/^SELECT.*ANY/PREPARE many AS &/; s/^SELECT/PREPARE one AS &/' "$BLOCK" |
      psql -At -f - -c 'execute one(1)' -c "execute many('{2,3}')"`,
    /1\|name 1\n2\|name 2\n3\|name 3\n/,
  ),
  createPostgresRun(
    'the-slowest-reply-decides#most-frequent-queries',
    `create extension pg_stat_statements; ${customersTableSql}`,
    `seq -f 'select name from customers where id = %g;' 100 | psql -q -o /dev/null; sql_with`,
    /-\n +100 \| +[\d.]+ \| select name from customers where id = \$1/,
  ),
  createPostgresRun(
    'the-silence-has-three-meanings#limits-for-a-connection',
    'create database shop',
    // The network stops delivering packets while psql is connected.
    `export PGHOSTADDR=127.0.0.1
      printf '%s\\n' '\\! ss -tno state established dport = :5432; ip addr del 127.0.0.1/8 dev lo' 'select 1;' |
        timeout 20 bash "$BLOCK" || echo "ended with $?"`,
    /timer:\(keepalive,(29|30)sec.*Connection timed out.*ended with 2/s,
  ),
  createPostgresRun(
    'writing-to-two-systems#save-order-and-event',
    `create table orders (id bigint primary key, item text); ${outboxTableSql}`,
    `sql_with 7; sql_with 7 || true; psql -Atc 'select payload from outbox'`,
    /COMMIT.*duplicate key.*exists\.\n\{"item": "shoes", "order_id": 7\}\n$/s,
  ),
  createPostgresRun(
    'writing-to-two-systems#relay-the-outbox',
    `${outboxTableSql}; insert into outbox values ('${'a'.repeat(32)}', '1'), ('${'b'.repeat(32)}', '2')`,
    `sql_with "'{${'a'.repeat(32)}}'"; psql -Atc 'select payload from outbox' -c 'SELECT now() - min(created_at) FROM outbox'`,
    /\(2 rows\).*DELETE 1\nCOMMIT\n2\n00:00:/s,
  ),
  createPostgresRun(
    'writing-to-two-systems#consumer-saves-the-id',
    'create table seen_events (id int primary key); create table parcels (item text)',
    `for n in $(seq 8); do sql_with 1 & done | cat > /dev/null; sql_with 1; sql_with 2; psql -Atc 'table parcels'`,
    /INSERT 0 0\nINSERT 0 1\nshoes\nshoes\n$/,
  ),
  createPostgresRun(
    'two-versions-at-once#change-one-field',
    `create table orders as select 17 as id, jsonb_build_object('status', 'new', 'note', 'ring twice') as doc`,
    `sql_with; psql -Atc 'select doc from orders'`,
    /\{"note": "ring twice", "status": "packed"\}/,
  ),
];
