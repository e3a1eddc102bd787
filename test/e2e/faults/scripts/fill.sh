#!/bin/sh
# fill.sh KEYS BYTES: writes KEYS keys `filling:N`, each with BYTES random bytes, so that the data files do not compress.
# Each batch waits for the replicas, because a replica that lags too far is disconnected and needs a full sync.
replicas=$(cli INFO replication | tr -d '\r' | sed -n 's/^connected_slaves://p')
step=$((5000000 / $2)) # 5 MB
noise="local bytes = {} for i = 1, 2 * $2 do bytes[i] = string.char(math.random(0, 255)) end local noise = table.concat(bytes)"
write="redis.call('SET', 'filling:' .. i, noise:sub(i % $2 + 1, i % $2 + $2))"
script="$noise for i = ARGV[1], math.min(ARGV[1] + $step - 1, $1) do $write end"
from=1
while [ "$from" -le "$1" ]; do
  printf 'EVAL "%s" 0 %s\nWAIT %s 30000\n' "$script" "$from" "$replicas" | cli >/dev/null
  from=$((from + step))
done
