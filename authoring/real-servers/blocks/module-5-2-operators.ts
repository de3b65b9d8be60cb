/**
 * Test scripts for the commands and queries that module 5.2 uses to inspect etcd. The shell helpers are in `servers.sh`
 * and `consensus.sh`.
 */
import type { CodeBlockRun } from './block-run.ts';

export const operatorBlocks: readonly CodeBlockRun[] = [
  {
    block: 'agreeing-on-one-value#two-alerts',
    programs: ['etcd', 'Prometheus'],
    script: `start_etcd 3; start_prometheus
      firing() { echo "$1: $(count_series "$(query_at 1)") $(count_series "$(query_at 2)")"; }
      firing healthy
      for _ in 1 2 3 4 5; do
        leader=$(leader_of)
        etcdctl --endpoints $leader move-leader $(etcdctl member list | grep -v "//$leader" | head -1 | cut -d , -f 1)
      done
      wait_until prints 3 count_series "$(query_at 2)"; firing restless
      kill -9 \${ETCD_PIDS[2]} \${ETCD_PIDS[3]}; wait_until prints 1 count_series "$(query_at 1)"; firing alone`,
    expectedOutput: /healthy: 0 0\n.*Leadership transferred.*restless: 0 3\n.*alone: 1 /s,
  },
  {
    block: 'snapshots-and-slow-followers#has-it-caught-up',
    programs: ['etcd'],
    script: `start_etcd 3 --logger=zap --snapshot-count=100; kill -9 \${ETCD_PIDS[3]}; wait_until etcdctl put x 1
      curl -sZ -d '{"key": "eA=="}' '127.0.0.1:2379/v3/kv/put?[1-6000]' > /dev/null 2>&1
      etcdctl snapshot save backup.db > /dev/null 2>&1
      etcd --name m3 --listen-peer-urls http://127.0.0.1:32380 \\
        --listen-client-urls http://127.0.0.1:32379 --advertise-client-urls http://127.0.0.1:32379 2> /dev/null &
      wait_until etcdctl endpoint health --cluster; cat m1.log m2.log > both.log
      LOG=both.log bash -e "$BLOCK"`,
    expectedOutput: /^(?!.*to client).*RAFT APPLIED INDEX.*"sending database snapshot"/s,
  },
  {
    block: 'from-symptom-to-cause#ask-every-member',
    programs: ['etcd'],
    script: `start_etcd 3 --quota-backend-bytes=4000000; export MEMBERS; fill_etcd; bash "$BLOCK"
      kill -9 \${ETCD_PIDS[2]} \${ETCD_PIDS[3]}; wait_until prints 'no leader' etcdctl endpoint status
      bash "$BLOCK" || true`,
    expectedOutput: /IS LEADER.*alarm:NOSPACE.*unhealthy cluster.*no\s+(\|\s+)*leader/s,
  },
  {
    block: 'from-symptom-to-cause#four-queries',
    programs: ['etcd', 'Prometheus'],
    script: `start_etcd 3; start_prometheus
      strace -qq -f -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_enter=600000 -p \${ETCD_PIDS[3]} &
      for n in $(seq 36); do etcdctl put x $n > /dev/null || true; sleep 1; done
      echo "Slow disks: $(count_series "$(query_at 1) > 0.5") $(count_series "$(query_at 2) > 0.5")"
      echo "Fast links: $(count_series "$(query_at 3) < 0.5")"
      echo "Writes: $(count_series "$(query_at 4) > 0 and on (grpc_method) grpc_server_started_total{grpc_method='Put'}")"`,
    expectedOutput: /Slow disks: 1 1\nFast links: 6\nWrites: 1\n/,
  },
];
