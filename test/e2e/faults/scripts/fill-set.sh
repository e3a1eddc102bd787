#!/bin/sh
# fill-set.sh KEY MEMBERS: a sorted set of so many members (a multiple of 2,000), made by the server itself, no faster than the
# replicas can follow. Each script takes some milliseconds: a master that is silent for three seconds is replaced.
script="local t = {} for i = ARGV[1], ARGV[1] + 1999 do t[#t + 1] = i t[#t + 1] = 'member:' .. i end redis.call('ZADD', KEYS[1], unpack(t))"
from=1
while [ "$from" -le "$2" ]; do
  printf 'EVAL "%s" 1 %s %s\nWAIT 2 30000\n' "$script" "$1" "$from"
  from=$((from + 2000))
done | cli >/dev/null
