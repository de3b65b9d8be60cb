# What the scripts of module 5.2 need beside servers.sh.

MEMBERS=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379

# Succeeds if the output of the command matches the pattern: prints 'no leader' etcdctl endpoint status
prints() { "${@:2}" 2>&1 | grep -qE "$1"; }

# The client address of the member that leads.
leader_of() { etcdctl --endpoints "$MEMBERS" endpoint status | awk -F ', ' '$5 == "true" { print $1 }'; }

# Overwrites a large value until etcd refuses it.
fill_etcd() { while head -c 300000 /dev/zero | tr '\0' x | etcdctl put x > /dev/null 2>&1; do :; done; }

# Reads the metrics of three etcd members every second.
start_prometheus() {
  echo "{ global: { scrape_interval: 1s }, scrape_configs: [{ job_name: etcd, static_configs: [{ targets: [$MEMBERS] }] }] }" > prometheus.yml
  prometheus --config.file prometheus.yml --storage.tsdb.path metrics --web.listen-address 127.0.0.1:9090 > prometheus.log 2>&1 &
  wait_until prints '^3$' count_series 'up == 1'
}

count_series() {
  curl -sf 127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" |
    python3 -c 'import json, sys; print(len(json.load(sys.stdin)["data"]["result"]))'
}

# The query of the block with this number, counted from 1.
query_at() { grep -vE '^(#|$)' "$BLOCK" | sed -n "$1p"; }

# Builds a program of programs/ with the block in place of its line "// BLOCK", against Debian's etcd client.
build_go() {
  sed -e "\|^\t*// BLOCK$|r $BLOCK" "$ROOT/authoring/real-servers/blocks/programs/$1.go" > main.go
  GO111MODULE=off GOPATH=/usr/share/gocode CGO_ENABLED=0 GOCACHE=$ROOT/node_modules/.cache/go go build -o "$1" main.go
}

start_zookeeper() {
  java -Xmx96m -Dzookeeper.admin.enableServer=false -cp /usr/share/java/zookeeper.jar \
    org.apache.zookeeper.server.ZooKeeperServerMain 2181 zookeeper 500 > zookeeper.log 2>&1 &
  ZOOKEEPER_PID=$!
}
