/** Test scripts for the code blocks in module 5.1. */
import type { CodeBlockRun } from './block-run.ts';
import { fundamentalsQueries } from './module-5-1-queries.ts';

/** Returns a script that sources one of the longer test scripts in `scenes/`. */
const buildSceneScript = (name: string): string => `. "$ROOT/authoring/real-servers/blocks/scenes/${name}.sh"`;
/** Returns a script that runs the block between two Python snippets, using Debian's Python libraries. */
const buildPythonScript = (before: string, after: string): string =>
  `{ cat <<'END'\n${before}\nEND\ncat "$BLOCK" - <<'END'\n${after}\nEND\n} > scene.py; /usr/bin/python3 scene.py`;
/** Extracts the code block `the-small-shop` from its section into shop.py, for the blocks that start that server. */
const saveShopScript = `python3 -c 'import json, sys
section = json.load(open(sys.argv[1]))
print(*next(b for s in section["screens"] for b in s["blocks"] if b["id"] == "the-small-shop")["lines"], sep="\\n")
' "$ROOT/content/distributed-systems/modules/5.1/sections/what-a-design-assumes.json" > shop.py`;

export const fundamentalsBlocks: readonly CodeBlockRun[] = [
  ...fundamentalsQueries,
  {
    block: 'two-machines-is-enough#list-connections',
    programs: ['iproute2'],
    script: `start_redis; redis-cli subscribe news > /dev/null & sleep 1
      if [ "$(id -u)" != 0 ]; then sudo() { "$@"; }; fi
      . "$BLOCK"`,
    expectedOutput: /127\.0\.0\.1:6379 +users:\(\("redis-cli"/,
  },
  {
    block: 'slow-or-dead#find-the-percentile',
    programs: ['Prometheus'],
    // Of 10,000 charges a minute, 9,980 take up to half a second and the rest up to a second, so their p99.9 is 750 ms.
    // The other 99% of requests are cheap, and lower the result to 461 ms unless the query excludes them.
    script: `bucket() {
        echo "{series: 'http_server_request_duration_seconds_bucket{job=\\"payments\\",http_request_method=\\"$1\\",http_route=\\"$2\\",le=\\"$3\\"}', values: 0+$4x60},"
      }
      calls() { bucket $1 $2 0.1 $3; bucket $1 $2 0.5 $4; bucket $1 $2 1 $5; bucket $1 $2 +Inf $5; }
      cheap() { calls $1 $2 495000 495000 495000; }
      gives() { echo "{expr: 'round(1000 * $(tr '\\n' ' '))', eval_time: 1h, exp_samples: [{value: $1}]},"; }
      echo "tests: [{interval: 1m, input_series: [$(calls POST /charges 0 9980 10000; cheap POST /quotes; cheap GET /charges)],
        promql_expr_test: [$(gives 750 < "$BLOCK"; sed 's/, http_route.*//' "$BLOCK" | gives 461)]}]" > test.yml
      promtool test rules test.yml`,
    expectedOutput: /SUCCESS/,
  },
  {
    block: 'no-clock-to-agree-on#measure-a-duration',
    programs: ['Python'],
    script: buildPythonScript('import time\ndef send_request(): time.sleep(0.2)', 'print(0.2 <= seconds < 5)'),
    expectedOutput: /^True/,
  },
  {
    block: 'when-the-network-splits#two-kinds-of-read',
    programs: ['etcd'],
    script: `start_etcd 3; etcdctl put seats/12 free; etcdctl put programme Bach; sleep 1
      bash "$BLOCK"; kill -9 \${ETCD_PIDS[2]} \${ETCD_PIDS[3]}; bash "$BLOCK"`,
    expectedOutput: /seats\/12\nfree\nprogramme\nBach\n.*Error: [^\n]*\nprogramme\nBach\n/s,
  },
  {
    block: 'the-silence-has-three-meanings#store-before-the-call',
    programs: ['Python'],
    script: buildPythonScript(
      `import http.server, requests, threading, time
class Payments(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        key = self.headers["Idempotency-Key"]
        if key == "silent": return time.sleep(6)
        self.send_response(int(key)); self.end_headers()
threading.Thread(target=http.server.ThreadingHTTPServer(("127.0.0.1", 8000), Payments).serve_forever, daemon=True).start()
stored, PAYMENTS_URL, card = {}, "http://127.0.0.1:8000", "token"
insert_if_missing, save = stored.setdefault, stored.__setitem__
def stop_retries_and_alert(payment): print("alert", payment)
block = '''`,
      `'''
for payment_id in ["200", "402", "400", "504", "silent"]: exec(block)
print(*stored.values())`,
    ),
    expectedOutput: /alert 400\npaid declined unknown unknown unknown/,
  },
  {
    block: 'the-slowest-reply-decides#hedge-in-python',
    programs: ['Python', 'Redis'],
    script: `start_redis; redis-server --port 6380 > /dev/null & wait_until redis-cli -p 6380 set shoes second
      redis-cli set shoes first
      ${buildPythonScript(
        'import redis.asyncio',
        `async def main():
    first, second, gone = [redis.asyncio.Redis(port=port) for port in (6379, 6380, 6381)]
    ask = lambda copies, wait: asyncio.wait_for(hedged_get(copies, "shoes", lambda: True, wait), 5)
    print("healthy", await ask([first, second], 2), "refused", await ask([gone, second], 60))
    await first.execute_command("CLIENT PAUSE 10000")
    print("paused", await ask([first, second], 0.015))
asyncio.run(main())`,
      )}`,
    expectedOutput: /healthy b'first' refused b'second'\npaused b'second'/,
  },
  {
    block: 'what-a-design-assumes#the-small-shop',
    programs: ['Python'],
    script: `python3 "$BLOCK" & wait_until curl -X POST 127.0.0.1:27461/order-7
      curl -sS -X POST 127.0.0.1:27461/order-7; echo "charges: $(< charges.txt)."`,
    expectedOutput: /charges: charged \/order-7\./,
  },
  {
    block: 'what-a-design-assumes#freeze-and-continue',
    programs: ['Python', 'curl'],
    script: `${saveShopScript}; bash "$BLOCK"`,
    expectedOutput: /\(28\).*\ncharged \/order-7\ncharged \/order-7\n$/s,
  },
  {
    block: 'what-a-design-assumes#kill-and-restart',
    programs: ['Python', 'curl'],
    script: `${saveShopScript}; bash "$BLOCK"`,
    expectedOutput: /\(7\).*charged \/order-7\ncharged \/order-7\n/s,
  },
  {
    block: 'work-nobody-waits-for#pass-the-context',
    programs: ['Go'],
    script: buildSceneScript('deadline'),
    expectedOutput: /left for the stock service: 2s\n&\{7\} <nil>/,
  },
];
