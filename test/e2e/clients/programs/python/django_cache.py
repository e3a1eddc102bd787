"""Counts in Django's cache."""
import itertools
import os
import sys
import time

from django.core.cache import cache

KEY = f"count{os.getpid()}"

for n in itertools.count(1):
    try:
        cache.set(KEY, n)
        assert cache.get(KEY) == n
        print("ok", n, flush=True)
    except Exception as error:
        print("failed", n, repr(error), flush=True)
    time.sleep(int(sys.argv[1]) / 1000)
