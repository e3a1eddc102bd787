"""Counts with the asyncio client that `snippet` creates."""
import asyncio
import itertools
import sys

from snippet import cache


async def count(pause):
    for n in itertools.count(1):
        try:
            await cache.set("count", n)
            print("ok", n, flush=True)
        except Exception as error:
            print("failed", n, repr(error), flush=True)
        await asyncio.sleep(pause)


asyncio.run(count(int(sys.argv[1]) / 1000))
