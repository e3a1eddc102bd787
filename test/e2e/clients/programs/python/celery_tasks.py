"""Keeps a worker busy with numbered tasks until a line arrives on stdin. Prints `sent N`, and `ok N` for each run."""
import ctypes
import os
import subprocess
import sys
import threading
import time

from shop import work

BACKLOG = 20
arguments = f"-m celery -A shop --quiet worker --pool={os.environ['POOL']} --concurrency=2 --without-mingle"
finished = threading.Semaphore(BACKLOG)
stopped = threading.Event()


def supervise():
    while True:
        # PR_SET_PDEATHSIG kills the worker when this program exits.
        worker = subprocess.Popen(
            [sys.executable, *arguments.split()],
            stdout=subprocess.PIPE,
            preexec_fn=lambda: ctypes.CDLL(None).prctl(1, 9),
        )
        for line in worker.stdout:
            os.write(1, line)
            finished.release()


def produce():
    number = 0
    while not stopped.is_set():
        finished.acquire(timeout=0.5)
        number += 1
        try:
            work.delay(number)
            os.write(1, f"sent {number}\n".encode())
        except Exception as error:
            print(repr(error), file=sys.stderr)
            time.sleep(0.05)
    os.write(1, b"stopped\n")


threading.Thread(target=supervise, daemon=True).start()
threading.Thread(target=produce, daemon=True).start()
sys.stdin.readline()
stopped.set()
sys.stdin.readline()
