"""Prints which price lists a worker imports. The script restarts the server once, and freezes this program twice."""
import logging, os, queue, threading, time
from kazoo.client import KazooClient, KazooState

logging.disable()
states = queue.Queue()


def say(word):
    print(word, flush=True)


def wait_for(*expected):
    for state in expected:
        while states.get() != state:
            pass
    # Kazoo calls its listeners in any order, so the printed one may not have run yet.
    time.sleep(0.1)


def interrupted_twice():
    say("importing")
    wait_for(KazooState.SUSPENDED)
    yield "resumed"
    wait_for(KazooState.LOST)
    yield "too-late"


def lost_before_the_first_step():
    say("acquired")
    wait_for(KazooState.LOST, KazooState.CONNECTED)
    yield "too-late"


import_one = lambda name: say(name if client.connected else "while-disconnected")
client = KazooClient("127.0.0.1:2181", timeout=6)
client.add_listener(states.put)
exec(open(os.environ["BLOCK"]).read())
say(import_prices(interrupted_twice()))
say(import_prices(lost_before_the_first_step()))
say(import_prices(["new-lock"]))
