# What the scripts of module 5.3 need beside servers.sh.

# Starts a follower of the server on 5432, as in: start_follower b 5433
start_follower() {
  as_postgres pg_basebackup -d "application_name=$1" -D "$1" -R -c fast -N
  as_postgres postgres -D "$1" -k "$PWD" -p "$2" > "$1.log" 2>&1 &
  wait_until is_true "select state = 'streaming' from pg_stat_replication where application_name = '$1'"
}

# Succeeds if the query answers true. Further arguments go to psql.
is_true() { [ "$(psql -XAt "${@:2}" -c "$1")" = t ]; }

# Prints the rows of each query, without headings.
rows() { for query in "$@"; do psql -XAt -v ON_ERROR_STOP=1 -c "$query"; done; }

# Points the follower on this port at a port where nobody listens.
disconnect_follower() {
  PGPORT=$1 rows "alter system set primary_conninfo = 'host=127.0.0.1 port=5999'" 'select pg_reload_conf()' > /dev/null
  wait_until is_true 'select count(*) = 0 from pg_stat_replication'
}

# Runs the block between two pieces of JavaScript, with Debian's Yjs as Y.
with_yjs() {
  printf '%s\n' "const Y = require('yjs');" "$1" "$(< "$BLOCK")" "$2" > script.cjs
  NODE_PATH=/usr/share/nodejs node script.cjs
}
