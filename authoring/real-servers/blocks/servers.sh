# What the script of a code block can use. Its servers end with the namespaces that it runs in.

wait_until() {
  for _ in $(seq 300); do "$@" > /dev/null 2>&1 && return; sleep 0.1; done
  echo "This never succeeded: $*"
  return 1
}

# PostgreSQL refuses to run as root.
as_postgres() {
  if [ "$(id -u)" = 0 ]; then setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; else "$@"; fi
}

# Arguments go to the server, as in: start_postgresql -c max_prepared_transactions=2
start_postgresql() {
  export PGHOST=127.0.0.1 PGUSER=postgres
  as_postgres initdb -N -A trust -U postgres -D postgresql > /dev/null
  as_postgres postgres -D postgresql -k "$PWD" "$@" > postgresql.log 2>&1 &
  wait_until psql -c 'select 1'
}

# Members m1, m2, m3 and so on listen for clients on 2379, 22379, 32379 and so on. Their process ids are in ETCD_PIDS.
start_etcd() {
  local members=${1:-1} cluster='' n prefix
  for n in $(seq "$members"); do cluster+=",m$n=http://127.0.0.1:${n#1}2380"; done
  for n in $(seq "$members"); do
    prefix=http://127.0.0.1:${n#1}
    etcd --name "m$n" --initial-cluster "${cluster#,}" "${@:2}" \
      --listen-client-urls "${prefix}2379" --advertise-client-urls "${prefix}2379" \
      --listen-peer-urls "${prefix}2380" --initial-advertise-peer-urls "${prefix}2380" > "m$n.log" 2>&1 &
    ETCD_PIDS[n]=$!
  done
  wait_until etcdctl endpoint health --cluster
}

start_redis() {
  redis-server "$@" > redis.log &
  wait_until redis-cli ping
}

# Runs the block between two pieces of Python, with Debian's client for Redis.
with_redis() { printf '%s\n' 'import redis' "$1" "$(< "$BLOCK")" "$2" | /usr/bin/python3; }

# Runs the block in psql, with the arguments as the SQL literals for $1, $2 and so on.
sql_with() {
  local sql n
  sql=$(< "$BLOCK")
  for n in $(seq $# -1 1); do sql=${sql//"\$$n"/"${!n}"}; done
  psql -X -v ON_ERROR_STOP=1 <<< "$sql"
}
