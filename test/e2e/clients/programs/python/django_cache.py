"""Counts in Django's cache."""
import itertools
import sys
import time

from django.core.cache import cache

for n in itertools.count(1):
    try:
        cache.set("count", n)
        assert cache.get("count") == n
        print("ok", n, flush=True)
    except Exception as error:
        print("failed", n, repr(error), flush=True)
    time.sleep(int(sys.argv[1]) / 1000)
