"""Clears Django's cache, and prints how many tasks remain in the queue of the Celery snippet's database."""
import os

import redis
from django.core.cache import cache

from snippet import url

queue = redis.Redis.from_url(f"{url}/{os.environ['BROKER_DATABASE']}")
queue.lpush("celery", "task")
cache.set("page", 1)
cache.clear()
print("tasks", queue.llen("celery"), "page", cache.get("page"), flush=True)
