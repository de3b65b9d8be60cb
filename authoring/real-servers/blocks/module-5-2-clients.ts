/**
 * Test scripts for the application code blocks in module 5.2. The shell helpers are in `servers.sh` and `consensus.sh`.
 */
import type { CodeBlockRun } from './block-run.ts';

export const clientBlocks: readonly CodeBlockRun[] = [
  {
    block: 'what-counts-as-committed#sell-one-pair',
    programs: ['etcd'],
    script: 'build_go sell; start_etcd; ./sell',
    expectedOutput:
      /first succeeded: true.*\nrepeat succeeded: false marks: 1\nredelivered succeeded: false marks: 1\nsales: 1\novertaken succeeded: false marks: 0/,
  },
  {
    block: 'locks-that-expire#read-and-write-fenced',
    programs: ['PostgreSQL'],
    script: `start_postgresql
      psql -qc "create table report (id int, token bigint, body text); insert into report values (7, 0, 'empty')"
      sql_with 9 "'newer'"; sql_with 8 "'late'"; psql -Atc 'select body from report'`,
    expectedOutput: /empty.*UPDATE 1\nUPDATE 1\n.*UPDATE 0\nUPDATE 0\nnewer\n/s,
  },
  {
    block: 'locks-that-expire#write-if-still-owner',
    programs: ['etcd'],
    script: 'build_go owner; start_etcd; ./owner; etcdctl get report',
    expectedOutput: /in time succeeded: true error: <nil>\nlate succeeded: false error: <nil>\nreport\nin time\n/,
  },
  {
    block: 'etcd-and-zookeeper#put-get-watch',
    programs: ['etcd'],
    script: 'bash "$BLOCK"',
    expectedOutput: /PUT\n(OK\n)?checkout\/new\n(OK\n)?0/,
  },
  {
    block: 'etcd-and-zookeeper#watch-with-a-leader',
    programs: ['etcd'],
    script: `build_go watcher; start_etcd 3; etcdctl put checkout/new 50
      ./watcher > seen 2> /dev/null &
      wait_until grep 'read 50' seen; etcdctl put checkout/new 0; wait_until grep 'changed to 0' seen
      kill -STOP \${ETCD_PIDS[2]} \${ETCD_PIDS[3]}; wait_until grep 'old checkout' seen
      kill -CONT \${ETCD_PIDS[2]} \${ETCD_PIDS[3]}; wait_until grep 'read 0' seen
      uniq seen`,
    expectedOutput: /read 50\nchanged to 0\nold checkout\nread 0\n/,
  },
  {
    block: 'when-agreement-is-worth-it#sell-from-your-share',
    programs: ['PostgreSQL'],
    script: `start_postgresql
      psql -qc "create table seat (concert int, number int, site text, buyer text); insert into seat values (7, 12, 'east')"
      sql_with "'kim'"; psql -qc "update seat set site = 'west'"; sql_with "'kim'"; sql_with "'ben'"`,
    expectedOutput: /UPDATE 0\nUPDATE 1\nUPDATE 0\n/,
  },
  {
    block: 'all-databases-or-none#find-prepared',
    programs: ['PostgreSQL'],
    script: `start_postgresql -c max_prepared_transactions=2; psql -qc 'create table sale (id int)'
      psql -qc "begin; insert into sale values (17); prepare transaction 'sale-17'"
      sql_with`,
    expectedOutput: /sale-17 .*\(1 row\)/s,
  },
  {
    block: 'what-redlock-promises#release-your-own-lock',
    programs: ['Python', 'Redis'],
    script: `start_redis
      for holder in other-value my-value; do
        redis-cli SET lock $holder NX PX 10000
        with_redis 'client, my_value = redis.Redis(), "my-value"' 'print(was_mine)'; redis-cli DEL lock
      done`,
    expectedOutput: /OK\n0\n1\nOK\n1\n0\n/,
  },
  {
    block: 'zookeeper-in-practice#react-to-both-events',
    programs: ['ZooKeeper', 'Kazoo'],
    script: `start_zookeeper
      /usr/bin/python3 "$ROOT/authoring/real-servers/blocks/programs/listener.py" > seen & worker=$!
      wait_until grep importing seen
      kill -9 $ZOOKEEPER_PID; start_zookeeper; wait_until grep resume seen
      kill -STOP $worker; sleep 9; kill -CONT $worker; wait_until grep acquired seen
      kill -STOP $worker; sleep 9; kill -CONT $worker; wait_until grep finished seen
      xargs < seen`,
    expectedOutput: /^importing resumed abandoned acquired abandoned new-lock finished$/m,
  },
];
