apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-servers
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-config-4b788905
data:
  launch.sh: |
    #!/bin/sh
    # launch.sh redis | sentinel: starts that process when the agent orders it, and forwards signals to it. The agent writes
    # `start TOKEN` or `kill TOKEN` to the pipe redis.orders or sentinel.orders. Each run of this script has a new token, so
    # orders for an earlier run are ignored. While the agent is down, no process is started or stopped.
    set -eu
    umask 077

    at=$RUN_DIR/$1
    case $1 in
      redis) set -- "$ENGINE-server" "$RUN_DIR/redis.conf" ;;
      sentinel) set -- "$ENGINE-server" "$DATA_DIR/sentinel/sentinel.conf" --sentinel ;;
    esac

    # await ORDER: waits for that order. Run it in the background: signals interrupt `wait`, but not `read` in all shells.
    await() {
      while read -r line <&3 && [ "$line" != "$1 $token" ]; do
        handle "$line" || :
      done
    } 2>/dev/null

    # handle ORDER: executes the other orders. `again TOKEN` makes the script begin a new run when the process has exited,
    # which avoids the kubelet's restart delay. `check TOKEN` asks whether the process is exiting. Any other order asks for
    # the memory limit, which only this container can read.
    handle() {
      if [ "$1" = "again $token" ]; then
        : >"$token.again"
      elif [ "$1" != "check $token" ]; then
        cat /sys/fs/cgroup/memory.max >"$at.limit"
      elif is_exiting; then
        rm -f "$at.running"
      fi
    }

    # Succeeds while the kernel frees the memory of the process, which it does before it reports the exit.
    is_exiting() {
      read -r pages _ <"/proc/${server:-}/statm" && [ "$pages" = 0 ]
    }

    stop_reader() {
      kill "${reader:-}" 2>/dev/null || :
    }

    kill_when_ordered() {
      if await kill; then
        kill -KILL "$server"
      fi
    }

    # A server ignores SIGTERM while it writes its first append-only file, so the signal is repeated.
    # shellcheck disable=SC2317,SC2329 # Only a trap calls this function.
    forward_signal() {
      interrupted=yes
      terminating=yes
      while kill -TERM "$server" 2>/dev/null; do
        sleep 1
      done &
    }

    # Sets `status` to the exit status of the process. If a signal interrupts `wait`, it returns over 128 and is repeated.
    wait_for_exit() {
      while :; do
        status=0
        interrupted=no
        wait "$server" || status=$?
        if [ "$interrupted" = no ] || [ "$status" -le 128 ]; then
          break
        fi
      done
    }

    # run COMMAND...: waits for the order to start, runs the process, and reports its exit.
    run() {
      # The kernel's uuid file is missing in gVisor and constant in Sysbox.
      token=$(mktemp -u "$at.XXXXXXXXXX")
      server=
      rm -f "$at.running"
      printf '%s\n%s\n' "$token" "$("$1" --version)" >"$at.new"
      mv "$at.new" "$at.waiting"
      await start &
      reader=$!
      wait "$reader"

      mv "$at.waiting" "$at.running"
      "$@" 3<&- &
      server=$!
      trap forward_signal TERM INT
      kill_when_ordered &
      reader=$!
      wait_for_exit

      stop_reader
      printf '%s %s\n' "$token" "$status" >"$at.new"
      mv "$at.new" "$at.ended"
      rm -f "$at.running"
    }

    # Process 1 of a container ignores every signal that it has no handler for.
    exit_on_signal() {
      trap 'stop_reader; exit 143' TERM INT
    }

    exit_on_signal
    # The pipe is opened for writing too, so that reads never reach EOF.
    [ -p "$at.orders" ] || mkfifo "$at.orders"
    exec 3<>"$at.orders"

    run "$@"
    while [ -e "$token.again" ]; do
      exit_on_signal
      rm -f "$token.again"
      [ "${terminating:-no}" = no ] || break
      run "$@"
    done
    exit "$status"
  redis.conf: |
    # The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.
    busy-reply-threshold <busy-reply-ms>
    protected-mode no
    tcp-keepalive 60
    loglevel notice
    hide-user-data-from-log yes
    shutdown-timeout 20
    latency-monitor-threshold 100
    crash-memcheck-enabled no
    lazyfree-lazy-expire yes
    lazyfree-lazy-eviction yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    lazyfree-lazy-user-flush yes
    replica-lazy-flush yes
    maxmemory 378661765
    maxmemory-policy allkeys-lru
    maxmemory-eviction-tenacity 20
    maxmemory-clients 77824000
    maxclients 10000
    client-output-buffer-limit normal 38912000 0 0
    proto-max-bulk-len 31129600
    client-output-buffer-limit pubsub 33554432 8388608 60
    client-output-buffer-limit replica 107374182 0 0
    active-defrag-ignore-bytes 16777216
    active-defrag-threshold-lower 5
    active-defrag-threshold-upper 25
    active-defrag-cycle-max 50
    save ""
    appendonly no
    rdb-del-sync-files yes
    repl-backlog-size 16777216
    repl-backlog-ttl 0
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    repl-rdb-channel yes
    replica-full-sync-buffer-limit 122498843
    repl-timeout 20
    replica-serve-stale-data yes
    propagation-error-behavior panic-on-replicas
    min-replicas-to-write 0
    min-replicas-max-lag 0
    # Unless activedefrag is set here, the agent turns it on if the server supports it.

    bind <bind-addresses>
    port <port>
    replica-announce-ip <own-address>
    replica-announce-port <announced-port>
    dir <data-directory>
    pidfile <pid-file>
    # 'replica-serve-stale-data no' until the first sync, and any settings that are needed to load the data files.
    <load-directives>

    requirepass <password>
    # The users in users.acl and users.json, with hashes of their passwords. 'default' has no administrative commands.
    <acl-users>
    masteruser <replication-user>
    masterauth <replication-password>

    # Every server starts as a replica without a master, so an empty server cannot wipe the others.
    # Its agent then sends REPLICAOF NO ONE if it is elected, or REPLICAOF with the address of the master.
    replicaof <own-address> <closed-port>
    # Sentinel cannot promote this server until the agent raises the priority, after the first sync.
    replica-priority 0
  sentinel-users.acl: |
    user default &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
    user agent &* -@all +ping +info +publish +subscribe +acl|setuser +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels +sentinel|is-master-down-by-addr +sentinel|debug +sentinel|set +sentinel|config +acl|deluser +client|setname +client|list +client|kill
    user sentinel &__sentinel__:hello -@all +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr
    user exporter -@all +ping +info +client|setname +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum
    user diagnostics -@all +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +ping +client|setname +client|list +acl|log
    user cli:admin ~* &* +@all -sentinel|failover
    user verification &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
  sentinel.conf: |
    # The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.
    bind <bind-addresses>
    port <port>
    # If the pod has a gateway, it connects to this socket.
    unixsocket <gateway-socket>
    unixsocketperm 600
    dir <data-directory>
    sentinel myid <sentinel-id>
    sentinel announce-ip <own-address>
    sentinel announce-port <announced-port>

    # The last number is the quorum: how many Sentinels must agree that the master is down.
    sentinel monitor mymaster <master-address> <master-port> 2
    protected-mode no
    loglevel notice
    maxclients 4751
    sentinel down-after-milliseconds mymaster 1000
    sentinel failover-timeout mymaster 10000
    sentinel parallel-syncs mymaster 1
    sentinel rename-command mymaster SCRIPT PING
    sentinel resolve-hostnames no
    sentinel deny-scripts-reconfig yes

    # The users in sentinel-users.acl, with hashes of their passwords. They replace requirepass, because Sentinel
    # keeps this file on the volume.
    <acl-users>
    sentinel sentinel-user <peer-user>
    sentinel sentinel-pass <peer-password>
    sentinel auth-user mymaster <server-user>
    sentinel auth-pass mymaster <server-password>

    sentinel config-epoch mymaster <config-epoch>
    sentinel leader-epoch mymaster <leader-epoch>
    sentinel current-epoch <current-epoch>
    <known-replicas>
    <known-sentinels>
  switchover.sh: |
    #!/bin/sh
    # switchover.sh: the server's preStop hook. It asks the agent for a switchover, and waits until that is done. It gives up
    # 35 s before the grace period ends, so that after SIGTERM the server can wait for its replicas and write to disk.
    set -eu

    at=$RUN_DIR/hand-over

    # Sets `seconds` to the node's uptime, which does not step when the wall clock does.
    read_uptime() {
      read -r seconds _ </proc/uptime || return
      seconds=${seconds%.*}
    }

    has_time_left() {
      read_uptime && [ "$seconds" -lt "$deadline" ]
    }

    is_running() {
      [ -e "$RUN_DIR/redis.running" ]
    }

    is_running || exit 0
    read_uptime
    deadline=$((seconds + GRACE - 35))

    rm -f "$at.done"
    : >"$at.asked"
    while has_time_left && [ ! -e "$at.done" ] && is_running; do
      sleep 0.1
    done
    rm -f "$at.asked" "$at.done"
  users.acl: |
    user default %R~* ~[^r]* ~r[^e]* ~r ~re[^d]* ~re ~red[^i]* ~red ~redi[^s]* ~redi ~redis[^-]* ~redis ~redis-[^s]* ~redis- ~redis-s[^e]* ~redis-s ~redis-se[^n]* ~redis-se ~redis-sen[^t]* ~redis-sen ~redis-sent[^i]* ~redis-sent ~redis-senti[^n]* ~redis-senti ~redis-sentin[^e]* ~redis-sentin ~redis-sentine[^l]* ~redis-sentine ~redis-sentinel[^:]* ~redis-sentinel ~redis-sentinel:[^a]* ~redis-sentinel: ~redis-sentinel:a[^g]* ~redis-sentinel:a ~redis-sentinel:ag[^e]* ~redis-sentinel:ag ~redis-sentinel:age[^n]* ~redis-sentinel:age ~redis-sentinel:agen[^t]* ~redis-sentinel:agen ~redis-sentinel:agent[^:]* ~redis-sentinel:agent ~redis-sentinel:agent:[^m]* ~redis-sentinel:agent: ~redis-sentinel:agent:m[^a]* ~redis-sentinel:agent:m ~redis-sentinel:agent:ma[^r]* ~redis-sentinel:agent:ma ~redis-sentinel:agent:mar[^k]* ~redis-sentinel:agent:mar ~redis-sentinel:agent:mark?* ~ &* -@all +@all -@admin -migrate -script|debug +role +client|list +module|list +lastsave -hexpire -hexpireat -hpexpire -hpexpireat -hsetex -hgetex -vadd -publish (+publish &[^_r]* &_[^_]* &_ &__[^s]* &__ &__s[^e]* &__s &__se[^n]* &__se &__sen[^t]* &__sen &__sent[^i]* &__sent &__senti[^n]* &__senti &__sentin[^e]* &__sentin &__sentine[^l]* &__sentine &__sentinel[^_]* &__sentinel &__sentinel_[^_]* &__sentinel_ &__sentinel__[^:]* &__sentinel__ &__sentinel__:[^h]* &__sentinel__: &__sentinel__:h[^e]* &__sentinel__:h &__sentinel__:he[^l]* &__sentinel__:he &__sentinel__:hel[^l]* &__sentinel__:hel &__sentinel__:hell[^o]* &__sentinel__:hell &__sentinel__:hello?* &r[^e]* &r &re[^d]* &re &red[^i]* &red &redi[^s]* &redi &redis[^-]* &redis &redis-[^s]* &redis- &redis-s[^e]* &redis-s &redis-se[^n]* &redis-se &redis-sen[^t]* &redis-sen &redis-sent[^i]* &redis-sent &redis-senti[^n]* &redis-senti &redis-sentin[^e]* &redis-sentin &redis-sentine[^l]* &redis-sentine &redis-sentinel[^:]* &redis-sentinel &redis-sentinel:[^a]* &redis-sentinel: &redis-sentinel:a[^g]* &redis-sentinel:a &redis-sentinel:ag[^e]* &redis-sentinel:ag &redis-sentinel:age[^n]* &redis-sentinel:age &redis-sentinel:agen[^t]* &redis-sentinel:agen &redis-sentinel:agent[^:]* &redis-sentinel:agent &redis-sentinel:agent:[^c]* &redis-sentinel:agent: &redis-sentinel:agent:c[^o]* &redis-sentinel:agent:c &redis-sentinel:agent:co[^n]* &redis-sentinel:agent:co &redis-sentinel:agent:con[^f]* &redis-sentinel:agent:con &redis-sentinel:agent:conf[^i]* &redis-sentinel:agent:conf &redis-sentinel:agent:confi[^r]* &redis-sentinel:agent:confi &redis-sentinel:agent:confir[^m]* &redis-sentinel:agent:confir &redis-sentinel:agent:confirm?*)
    user agent ~redis-sentinel:agent:mark -@all +ping +info +multi +exec +set +del +eval +bgsave +acl|list +acl|users +acl|setuser +config|get +config|set +client|setname +client|no-evict +client|list +client|kill +client|pause +client|unpause +acl|deluser +acl|dryrun +command|info +script|kill +function|kill +memory|purge
    user replication -@all +ping +psync +sync +replconf
    user sentinel &__sentinel__:hello -@all +ping +info +role +publish +subscribe +multi +exec +slaveof +config|rewrite +client|setname +client|kill
    user exporter -@all +ping +info +slowlog|get +slowlog|len +latency|latest +latency|histogram +client|setname
    user diagnostics %R~* -@all +ping +info +role +select +readonly +dbsize +command|info +command|docs +client|setname +client|list +acl|log +slowlog|get +slowlog|len +latency|latest +latency|history +latency|histogram +latency|doctor +memory|usage +memory|stats +memory|doctor +object|encoding +object|freq +object|idletime +scan +type +ttl +pttl +strlen +llen +hlen +scard +zcard +xlen
    user cli:admin ~* &* +@all
    user verification ~redis-sentinel:verification:* %R~* -@all +ping +info +role +hello +set +get +mget +del +unlink +ttl +wait +client|setname +client|list +select +scan +randomkey +watch +multi +exec +eval_ro +type +pttl +pexpiretime +strlen +getrange +llen +lrange +zcard +zrange +xlen +xrange +scard +smembers +hlen +hgetall
immutable: true
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-auth
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
  - apiGroups:
      - ""
    resourceNames:
      - shard-a-auth
    resources:
      - secrets
    verbs:
      - get
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shard-a-auth
subjects:
  - kind: ServiceAccount
    name: shard-a-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-auth-b3e75a6c
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secret
        app.kubernetes.io/instance: shard-a
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-a
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/create-secret.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SECRET_NAME
              value: shard-a-auth
            - name: SECRET_KEY
              value: password
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"shard-a","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"shard-a"}'
          image: docker.io/library/node:26.15.1-slim
          name: create-secret
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/program
              name: program
              readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-a-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: shard-a-auth-41ac2418
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    cdk8s-redis-sentinel/users-revision: users-b9922fa4
  labels:
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-acl-users
data:
  users.json: |
    {
      "revision": "users-b9922fa4",
      "defaultUser": "open",
      "passwordKey": "password",
      "users": []
    }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-internal-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-internal-auth
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
  - apiGroups:
      - ""
    resourceNames:
      - shard-a-internal-auth
    resources:
      - secrets
    verbs:
      - get
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-internal-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shard-a-internal-auth
subjects:
  - kind: ServiceAccount
    name: shard-a-internal-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-internal-auth-b5538894
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secret
        app.kubernetes.io/instance: shard-a
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-a
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/create-secret.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SECRET_NAME
              value: shard-a-internal-auth
            - name: SECRET_KEY
              value: password verification
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"shard-a","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"shard-a"}'
          image: docker.io/library/node:26.15.1-slim
          name: create-secret
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/program
              name: program
              readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-a-internal-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: shard-a-internal-auth-41ac2418
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-0
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-a-0
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-1
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-a-1
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-2
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-a-2
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-headless
spec:
  clusterIP: None
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-sentinel
spec:
  ports:
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/name: redis-sentinel
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-client
data:
  REDIS_CLIENT_LABEL: cdk8s-redis-sentinel/client-shard-a=true
  REDIS_MASTER_NAME: mymaster
  REDIS_PASSWORD_SECRET_KEY: password
  REDIS_PASSWORD_SECRET_NAME: shard-a-auth
  REDIS_SENTINELS: shard-a-0:26379,shard-a-1:26379,shard-a-2:26379
  REDIS_SENTINELS_JSON: '["shard-a-0:26379","shard-a-1:26379","shard-a-2:26379"]'
  REDIS_SENTINEL_NODES_JSON: '[{"host":"shard-a-0","port":26379},{"host":"shard-a-1","port":26379},{"host":"shard-a-2","port":26379}]'
  REDIS_SENTINEL_PASSWORD_SECRET_KEY: password
  REDIS_SENTINEL_PASSWORD_SECRET_NAME: shard-a-auth
  REDIS_SENTINEL_PORT: "26379"
  REDIS_SENTINEL_SERVICE_ADDRESS: shard-a-sentinel:26379
  REDIS_SERVER_PORT: "6379"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-redis-sentinel/hashed-objects: |
      ConfigMap/shard-a-agent-5f1fc016
      ConfigMap/shard-a-agent-29592c69
      ConfigMap/shard-a-agent-949808e8
      ConfigMap/shard-a-auth-41ac2418
      ConfigMap/shard-a-config-4b788905
      ConfigMap/shard-a-internal-auth-41ac2418
      Job.batch/shard-a-auth-b3e75a6c
      Job.batch/shard-a-internal-auth-b5538894
    cdk8s-redis-sentinel/library-version: 0.1.0
    cdk8s-redis-sentinel/objects: |
      ServiceAccount/shard-a-servers
      ServiceAccount/shard-a-auth
      Role.rbac.authorization.k8s.io/shard-a-auth
      RoleBinding.rbac.authorization.k8s.io/shard-a-auth
      ConfigMap/shard-a-acl-users
      ServiceAccount/shard-a-internal-auth
      Role.rbac.authorization.k8s.io/shard-a-internal-auth
      RoleBinding.rbac.authorization.k8s.io/shard-a-internal-auth
      Service/shard-a-0
      Service/shard-a-1
      Service/shard-a-2
      Service/shard-a-headless
      Service/shard-a-sentinel
      ConfigMap/shard-a-client
      StatefulSet.apps/shard-a
      PodDisruptionBudget.policy/shard-a-servers
      NetworkPolicy.networking.k8s.io/shard-a-servers
      NetworkPolicy.networking.k8s.io/shard-a-internal-auth
    cdk8s-redis-sentinel/summary: |-
      {
        "version": 1,
        "topology": {
          "name": "shard-a",
          "clusterDomain": "cluster.local",
          "labels": {},
          "annotations": {},
          "profile": "cache",
          "servers": 3,
          "quorum": 2,
          "spread": {
            "nodes": "required",
            "zones": "preferred"
          },
          "persistence": "none",
          "writeSafety": {
            "minReplicasToWrite": 0
          },
          "failover": {
            "downAfter": "1000ms",
            "failoverTimeout": "10000ms",
            "tiltPeriod": "3000ms",
            "detectNodeLoss": false,
            "switchOverOnSlowDisk": true,
            "pollPeriods": {
              "info": "1000ms",
              "ask": "500ms",
              "ping": "500ms"
            }
          },
          "images": {
            "haproxy": "docker.io/library/haproxy:3.2.26"
          },
          "pod": {
            "terminationGracePeriod": "60s"
          }
        },
        "client": {
          "topology": "shard-a",
          "masterName": "mymaster",
          "sentinels": [
            "shard-a-0:26379",
            "shard-a-1:26379",
            "shard-a-2:26379"
          ],
          "sentinelService": "shard-a-sentinel:26379",
          "ports": [
            6379,
            26379,
            6381
          ],
          "labels": {
            "cdk8s-redis-sentinel/client-shard-a": "true"
          },
          "password": {
            "name": "shard-a-auth",
            "key": "password"
          },
          "sentinelPassword": {
            "name": "shard-a-auth",
            "key": "password"
          }
        },
        "warnings": []
      }
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a
spec:
  minReadySeconds: 15
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: shard-a
      app.kubernetes.io/name: redis-sentinel
  serviceName: shard-a-headless
  template:
    metadata:
      annotations:
        cdk8s-redis-sentinel/revision: shard-a-549c1eea
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: shard-a
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-a
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchExpressions:
                  - key: cdk8s-redis-sentinel/spread
                    operator: DoesNotExist
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: shard-a
                  app.kubernetes.io/name: redis-sentinel
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - redis
          env:
            - name: ENGINE
              value: redis
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/library/redis:8.2.13
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - /etc/redis-sentinel/config/switchover.sh
          name: redis
          ports:
            - containerPort: 6379
              name: server
            - containerPort: 8379
              name: agent
            - containerPort: 8380
              name: role
            - containerPort: 8381
              name: peer
            - containerPort: 26379
              name: sentinel
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz?of=redis
              port: 8379
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              ephemeral-storage: 662Mi
              memory: 512Mi
            requests:
              cpu: 100m
              ephemeral-storage: 662Mi
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
      enableServiceLinks: false
      initContainers:
        - command:
            - node
            - --max-old-space-size=48
            - --max-semi-space-size=1
            - --v8-pool-size=1
            - /etc/redis-sentinel/config/agent.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: REVISION
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['cdk8s-redis-sentinel/revision']
            - name: TOPOLOGY
              value: shard-a
            - name: MASTER_NAME
              value: mymaster
            - name: ENGINE
              value: redis
            - name: PROTOCOL
              value: "2"
            - name: PARTS
              value: server sentinel
            - name: REDIS_PORT
              value: "6379"
            - name: SENTINEL_PORT
              value: "26379"
            - name: AGENT_PORT
              value: "8379"
            - name: ROLE_PORT
              value: "8380"
            - name: PEER_PORT
              value: "8381"
            - name: BIND
              value: "* -::*"
            - name: LOCAL
              value: 127.0.0.1
            - name: SERVERS
              value: shard-a-0.$(NAMESPACE).svc.cluster.local. shard-a-1.$(NAMESPACE).svc.cluster.local. shard-a-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: shard-a-0.$(NAMESPACE).svc.cluster.local. shard-a-1.$(NAMESPACE).svc.cluster.local. shard-a-2.$(NAMESPACE).svc.cluster.local.
            - name: QUORUM
              value: "2"
            - name: DOWN_AFTER_MS
              value: "1000"
            - name: FAILOVER_TIMEOUT_MS
              value: "10000"
            - name: WHEN_EMPTY
              value: start
            - name: WHEN_EMPTY_AFTER
              value: "30"
            - name: WHEN_ABANDONED_AFTER
              value: "120"
            - name: MIN_REPLICAS
              value: "0"
            - name: MAX_LAG
              value: "0"
            - name: HOLDS_REPLIES
              value: "no"
            - name: SYNCS_WRITES
              value: "no"
            - name: DETECT_NODE_LOSS
              value: "no"
            - name: SWITCH_OVER_ON_SLOW_DISK
              value: "yes"
            - name: GRACE
              value: "60"
            - name: SENTINEL_DEBUG
              value: TILT-PERIOD 3000 ELECTION-TIMEOUT 1000 INFO-PERIOD 1000 ASK-PERIOD 500 PING-PERIOD 500
            - name: PERSISTENT
              value: "no"
            - name: MEMORY_MIB
              value: "512"
            - name: INTERNAL_PASSWORD_FILE
              value: /etc/redis-sentinel/internal-auth/password
            - name: PASSWORD_FILE
              value: /etc/redis-sentinel/auth/password
            - name: ACL_DIR
              value: /etc/redis-sentinel/acl
            - name: USERS_DIR
              value: /etc/redis-sentinel/users
            - name: KEPT_DIR
              value: /run/redis-sentinel-agent
            - name: CONFIG_DIR
              value: /etc/redis-sentinel/config
            - name: DATA_DIR
              value: /data
            - name: RUN_DIR
              value: /run/redis-sentinel
          image: docker.io/library/node:26.15.1-slim
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: 8379
            periodSeconds: 10
            timeoutSeconds: 5
          name: agent
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 48Mi
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /etc/redis-sentinel/internal-auth
              name: internal-auth
              readOnly: true
            - mountPath: /etc/redis-sentinel/auth
              name: auth
              readOnly: true
            - mountPath: /etc/redis-sentinel/acl
              name: acl
              readOnly: true
            - mountPath: /etc/redis-sentinel/users
              name: users
              readOnly: true
            - mountPath: /run/redis-sentinel-agent
              name: kept
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - sentinel
          env:
            - name: ENGINE
              value: redis
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/library/redis:8.2.13
          name: sentinel
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz?of=sentinel
              port: 8379
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 64Mi
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-a-servers
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: shard-a
              app.kubernetes.io/name: redis-sentinel
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: shard-a-config-4b788905
              - configMap:
                  name: shard-a-agent-5f1fc016
              - configMap:
                  name: shard-a-agent-29592c69
              - configMap:
                  name: shard-a-agent-949808e8
        - name: internal-auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: shard-a-internal-auth
        - name: auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: shard-a-auth
        - name: acl
          projected:
            defaultMode: 288
            sources:
              - configMap:
                  items:
                    - key: users.json
                      path: "@users.json"
                  name: shard-a-acl-users
              - secret:
                  name: shard-a-auth
                  optional: true
        - name: users
          projected:
            defaultMode: 288
            sources:
              - secret:
                  items:
                    - key: verification
                      path: verification
                  name: shard-a-internal-auth
                  optional: true
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: kept
        - emptyDir:
            medium: Memory
            sizeLimit: 16Mi
          name: run
        - emptyDir:
            sizeLimit: 512Mi
          name: data
  updateStrategy:
    type: RollingUpdate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-servers
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: shard-a
      app.kubernetes.io/name: redis-sentinel
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-servers
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
          protocol: TCP
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8379
          protocol: TCP
        - port: 8381
          protocol: TCP
      to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-a
              app.kubernetes.io/name: redis-sentinel
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-a
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-shard-a: "true"
      ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-a
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8381
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-a
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - verification
            matchLabels:
              app.kubernetes.io/instance: shard-a
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 8379
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-shard-a: "true"
      ports:
        - port: 8380
          protocol: TCP
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - server
          - sentinel
    matchLabels:
      app.kubernetes.io/instance: shard-a
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shard-a
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-a
  name: shard-a-internal-auth
spec:
  egress:
    - {}
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - secret
    matchLabels:
      app.kubernetes.io/instance: shard-a
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-servers
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-config-4b788905
data:
  launch.sh: |
    #!/bin/sh
    # launch.sh redis | sentinel: starts that process when the agent orders it, and forwards signals to it. The agent writes
    # `start TOKEN` or `kill TOKEN` to the pipe redis.orders or sentinel.orders. Each run of this script has a new token, so
    # orders for an earlier run are ignored. While the agent is down, no process is started or stopped.
    set -eu
    umask 077

    at=$RUN_DIR/$1
    case $1 in
      redis) set -- "$ENGINE-server" "$RUN_DIR/redis.conf" ;;
      sentinel) set -- "$ENGINE-server" "$DATA_DIR/sentinel/sentinel.conf" --sentinel ;;
    esac

    # await ORDER: waits for that order. Run it in the background: signals interrupt `wait`, but not `read` in all shells.
    await() {
      while read -r line <&3 && [ "$line" != "$1 $token" ]; do
        handle "$line" || :
      done
    } 2>/dev/null

    # handle ORDER: executes the other orders. `again TOKEN` makes the script begin a new run when the process has exited,
    # which avoids the kubelet's restart delay. `check TOKEN` asks whether the process is exiting. Any other order asks for
    # the memory limit, which only this container can read.
    handle() {
      if [ "$1" = "again $token" ]; then
        : >"$token.again"
      elif [ "$1" != "check $token" ]; then
        cat /sys/fs/cgroup/memory.max >"$at.limit"
      elif is_exiting; then
        rm -f "$at.running"
      fi
    }

    # Succeeds while the kernel frees the memory of the process, which it does before it reports the exit.
    is_exiting() {
      read -r pages _ <"/proc/${server:-}/statm" && [ "$pages" = 0 ]
    }

    stop_reader() {
      kill "${reader:-}" 2>/dev/null || :
    }

    kill_when_ordered() {
      if await kill; then
        kill -KILL "$server"
      fi
    }

    # A server ignores SIGTERM while it writes its first append-only file, so the signal is repeated.
    # shellcheck disable=SC2317,SC2329 # Only a trap calls this function.
    forward_signal() {
      interrupted=yes
      terminating=yes
      while kill -TERM "$server" 2>/dev/null; do
        sleep 1
      done &
    }

    # Sets `status` to the exit status of the process. If a signal interrupts `wait`, it returns over 128 and is repeated.
    wait_for_exit() {
      while :; do
        status=0
        interrupted=no
        wait "$server" || status=$?
        if [ "$interrupted" = no ] || [ "$status" -le 128 ]; then
          break
        fi
      done
    }

    # run COMMAND...: waits for the order to start, runs the process, and reports its exit.
    run() {
      # The kernel's uuid file is missing in gVisor and constant in Sysbox.
      token=$(mktemp -u "$at.XXXXXXXXXX")
      server=
      rm -f "$at.running"
      printf '%s\n%s\n' "$token" "$("$1" --version)" >"$at.new"
      mv "$at.new" "$at.waiting"
      await start &
      reader=$!
      wait "$reader"

      mv "$at.waiting" "$at.running"
      "$@" 3<&- &
      server=$!
      trap forward_signal TERM INT
      kill_when_ordered &
      reader=$!
      wait_for_exit

      stop_reader
      printf '%s %s\n' "$token" "$status" >"$at.new"
      mv "$at.new" "$at.ended"
      rm -f "$at.running"
    }

    # Process 1 of a container ignores every signal that it has no handler for.
    exit_on_signal() {
      trap 'stop_reader; exit 143' TERM INT
    }

    exit_on_signal
    # The pipe is opened for writing too, so that reads never reach EOF.
    [ -p "$at.orders" ] || mkfifo "$at.orders"
    exec 3<>"$at.orders"

    run "$@"
    while [ -e "$token.again" ]; do
      exit_on_signal
      rm -f "$token.again"
      [ "${terminating:-no}" = no ] || break
      run "$@"
    done
    exit "$status"
  redis.conf: |
    # The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.
    busy-reply-threshold <busy-reply-ms>
    protected-mode no
    tcp-keepalive 60
    loglevel notice
    hide-user-data-from-log yes
    shutdown-timeout 20
    latency-monitor-threshold 100
    crash-memcheck-enabled no
    lazyfree-lazy-expire yes
    lazyfree-lazy-eviction yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    lazyfree-lazy-user-flush yes
    replica-lazy-flush yes
    maxmemory 378661765
    maxmemory-policy allkeys-lru
    maxmemory-eviction-tenacity 20
    maxmemory-clients 77824000
    maxclients 10000
    client-output-buffer-limit normal 38912000 0 0
    proto-max-bulk-len 31129600
    client-output-buffer-limit pubsub 33554432 8388608 60
    client-output-buffer-limit replica 107374182 0 0
    active-defrag-ignore-bytes 16777216
    active-defrag-threshold-lower 5
    active-defrag-threshold-upper 25
    active-defrag-cycle-max 50
    save ""
    appendonly no
    rdb-del-sync-files yes
    repl-backlog-size 16777216
    repl-backlog-ttl 0
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    repl-rdb-channel yes
    replica-full-sync-buffer-limit 122498843
    repl-timeout 20
    replica-serve-stale-data yes
    propagation-error-behavior panic-on-replicas
    min-replicas-to-write 0
    min-replicas-max-lag 0
    # Unless activedefrag is set here, the agent turns it on if the server supports it.

    bind <bind-addresses>
    port <port>
    replica-announce-ip <own-address>
    replica-announce-port <announced-port>
    dir <data-directory>
    pidfile <pid-file>
    # 'replica-serve-stale-data no' until the first sync, and any settings that are needed to load the data files.
    <load-directives>

    requirepass <password>
    # The users in users.acl and users.json, with hashes of their passwords. 'default' has no administrative commands.
    <acl-users>
    masteruser <replication-user>
    masterauth <replication-password>

    # Every server starts as a replica without a master, so an empty server cannot wipe the others.
    # Its agent then sends REPLICAOF NO ONE if it is elected, or REPLICAOF with the address of the master.
    replicaof <own-address> <closed-port>
    # Sentinel cannot promote this server until the agent raises the priority, after the first sync.
    replica-priority 0
  sentinel-users.acl: |
    user default &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
    user agent &* -@all +ping +info +publish +subscribe +acl|setuser +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels +sentinel|is-master-down-by-addr +sentinel|debug +sentinel|set +sentinel|config +acl|deluser +client|setname +client|list +client|kill
    user sentinel &__sentinel__:hello -@all +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr
    user exporter -@all +ping +info +client|setname +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum
    user diagnostics -@all +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +ping +client|setname +client|list +acl|log
    user cli:admin ~* &* +@all -sentinel|failover
    user verification &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
  sentinel.conf: |
    # The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.
    bind <bind-addresses>
    port <port>
    # If the pod has a gateway, it connects to this socket.
    unixsocket <gateway-socket>
    unixsocketperm 600
    dir <data-directory>
    sentinel myid <sentinel-id>
    sentinel announce-ip <own-address>
    sentinel announce-port <announced-port>

    # The last number is the quorum: how many Sentinels must agree that the master is down.
    sentinel monitor mymaster <master-address> <master-port> 2
    protected-mode no
    loglevel notice
    maxclients 4751
    sentinel down-after-milliseconds mymaster 1000
    sentinel failover-timeout mymaster 10000
    sentinel parallel-syncs mymaster 1
    sentinel rename-command mymaster SCRIPT PING
    sentinel resolve-hostnames no
    sentinel deny-scripts-reconfig yes

    # The users in sentinel-users.acl, with hashes of their passwords. They replace requirepass, because Sentinel
    # keeps this file on the volume.
    <acl-users>
    sentinel sentinel-user <peer-user>
    sentinel sentinel-pass <peer-password>
    sentinel auth-user mymaster <server-user>
    sentinel auth-pass mymaster <server-password>

    sentinel config-epoch mymaster <config-epoch>
    sentinel leader-epoch mymaster <leader-epoch>
    sentinel current-epoch <current-epoch>
    <known-replicas>
    <known-sentinels>
  switchover.sh: |
    #!/bin/sh
    # switchover.sh: the server's preStop hook. It asks the agent for a switchover, and waits until that is done. It gives up
    # 35 s before the grace period ends, so that after SIGTERM the server can wait for its replicas and write to disk.
    set -eu

    at=$RUN_DIR/hand-over

    # Sets `seconds` to the node's uptime, which does not step when the wall clock does.
    read_uptime() {
      read -r seconds _ </proc/uptime || return
      seconds=${seconds%.*}
    }

    has_time_left() {
      read_uptime && [ "$seconds" -lt "$deadline" ]
    }

    is_running() {
      [ -e "$RUN_DIR/redis.running" ]
    }

    is_running || exit 0
    read_uptime
    deadline=$((seconds + GRACE - 35))

    rm -f "$at.done"
    : >"$at.asked"
    while has_time_left && [ ! -e "$at.done" ] && is_running; do
      sleep 0.1
    done
    rm -f "$at.asked" "$at.done"
  users.acl: |
    user default %R~* ~[^r]* ~r[^e]* ~r ~re[^d]* ~re ~red[^i]* ~red ~redi[^s]* ~redi ~redis[^-]* ~redis ~redis-[^s]* ~redis- ~redis-s[^e]* ~redis-s ~redis-se[^n]* ~redis-se ~redis-sen[^t]* ~redis-sen ~redis-sent[^i]* ~redis-sent ~redis-senti[^n]* ~redis-senti ~redis-sentin[^e]* ~redis-sentin ~redis-sentine[^l]* ~redis-sentine ~redis-sentinel[^:]* ~redis-sentinel ~redis-sentinel:[^a]* ~redis-sentinel: ~redis-sentinel:a[^g]* ~redis-sentinel:a ~redis-sentinel:ag[^e]* ~redis-sentinel:ag ~redis-sentinel:age[^n]* ~redis-sentinel:age ~redis-sentinel:agen[^t]* ~redis-sentinel:agen ~redis-sentinel:agent[^:]* ~redis-sentinel:agent ~redis-sentinel:agent:[^m]* ~redis-sentinel:agent: ~redis-sentinel:agent:m[^a]* ~redis-sentinel:agent:m ~redis-sentinel:agent:ma[^r]* ~redis-sentinel:agent:ma ~redis-sentinel:agent:mar[^k]* ~redis-sentinel:agent:mar ~redis-sentinel:agent:mark?* ~ &* -@all +@all -@admin -migrate -script|debug +role +client|list +module|list +lastsave -hexpire -hexpireat -hpexpire -hpexpireat -hsetex -hgetex -vadd -publish (+publish &[^_r]* &_[^_]* &_ &__[^s]* &__ &__s[^e]* &__s &__se[^n]* &__se &__sen[^t]* &__sen &__sent[^i]* &__sent &__senti[^n]* &__senti &__sentin[^e]* &__sentin &__sentine[^l]* &__sentine &__sentinel[^_]* &__sentinel &__sentinel_[^_]* &__sentinel_ &__sentinel__[^:]* &__sentinel__ &__sentinel__:[^h]* &__sentinel__: &__sentinel__:h[^e]* &__sentinel__:h &__sentinel__:he[^l]* &__sentinel__:he &__sentinel__:hel[^l]* &__sentinel__:hel &__sentinel__:hell[^o]* &__sentinel__:hell &__sentinel__:hello?* &r[^e]* &r &re[^d]* &re &red[^i]* &red &redi[^s]* &redi &redis[^-]* &redis &redis-[^s]* &redis- &redis-s[^e]* &redis-s &redis-se[^n]* &redis-se &redis-sen[^t]* &redis-sen &redis-sent[^i]* &redis-sent &redis-senti[^n]* &redis-senti &redis-sentin[^e]* &redis-sentin &redis-sentine[^l]* &redis-sentine &redis-sentinel[^:]* &redis-sentinel &redis-sentinel:[^a]* &redis-sentinel: &redis-sentinel:a[^g]* &redis-sentinel:a &redis-sentinel:ag[^e]* &redis-sentinel:ag &redis-sentinel:age[^n]* &redis-sentinel:age &redis-sentinel:agen[^t]* &redis-sentinel:agen &redis-sentinel:agent[^:]* &redis-sentinel:agent &redis-sentinel:agent:[^c]* &redis-sentinel:agent: &redis-sentinel:agent:c[^o]* &redis-sentinel:agent:c &redis-sentinel:agent:co[^n]* &redis-sentinel:agent:co &redis-sentinel:agent:con[^f]* &redis-sentinel:agent:con &redis-sentinel:agent:conf[^i]* &redis-sentinel:agent:conf &redis-sentinel:agent:confi[^r]* &redis-sentinel:agent:confi &redis-sentinel:agent:confir[^m]* &redis-sentinel:agent:confir &redis-sentinel:agent:confirm?*)
    user agent ~redis-sentinel:agent:mark -@all +ping +info +multi +exec +set +del +eval +bgsave +acl|list +acl|users +acl|setuser +config|get +config|set +client|setname +client|no-evict +client|list +client|kill +client|pause +client|unpause +acl|deluser +acl|dryrun +command|info +script|kill +function|kill +memory|purge
    user replication -@all +ping +psync +sync +replconf
    user sentinel &__sentinel__:hello -@all +ping +info +role +publish +subscribe +multi +exec +slaveof +config|rewrite +client|setname +client|kill
    user exporter -@all +ping +info +slowlog|get +slowlog|len +latency|latest +latency|histogram +client|setname
    user diagnostics %R~* -@all +ping +info +role +select +readonly +dbsize +command|info +command|docs +client|setname +client|list +acl|log +slowlog|get +slowlog|len +latency|latest +latency|history +latency|histogram +latency|doctor +memory|usage +memory|stats +memory|doctor +object|encoding +object|freq +object|idletime +scan +type +ttl +pttl +strlen +llen +hlen +scard +zcard +xlen
    user cli:admin ~* &* +@all
    user verification ~redis-sentinel:verification:* %R~* -@all +ping +info +role +hello +set +get +mget +del +unlink +ttl +wait +client|setname +client|list +select +scan +randomkey +watch +multi +exec +eval_ro +type +pttl +pexpiretime +strlen +getrange +llen +lrange +zcard +zrange +xlen +xrange +scard +smembers +hlen +hgetall
immutable: true
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-auth
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
  - apiGroups:
      - ""
    resourceNames:
      - shard-b-auth
    resources:
      - secrets
    verbs:
      - get
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shard-b-auth
subjects:
  - kind: ServiceAccount
    name: shard-b-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-auth-e6fdeb46
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secret
        app.kubernetes.io/instance: shard-b
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-b
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/create-secret.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SECRET_NAME
              value: shard-b-auth
            - name: SECRET_KEY
              value: password
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"shard-b","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"shard-b"}'
          image: docker.io/library/node:26.15.1-slim
          name: create-secret
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/program
              name: program
              readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-b-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: shard-b-auth-41ac2418
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    cdk8s-redis-sentinel/users-revision: users-b9922fa4
  labels:
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-acl-users
data:
  users.json: |
    {
      "revision": "users-b9922fa4",
      "defaultUser": "open",
      "passwordKey": "password",
      "users": []
    }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-internal-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-internal-auth
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
  - apiGroups:
      - ""
    resourceNames:
      - shard-b-internal-auth
    resources:
      - secrets
    verbs:
      - get
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-internal-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shard-b-internal-auth
subjects:
  - kind: ServiceAccount
    name: shard-b-internal-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-internal-auth-e47d7d95
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secret
        app.kubernetes.io/instance: shard-b
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-b
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/create-secret.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SECRET_NAME
              value: shard-b-internal-auth
            - name: SECRET_KEY
              value: password verification
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"shard-b","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"shard-b"}'
          image: docker.io/library/node:26.15.1-slim
          name: create-secret
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/program
              name: program
              readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-b-internal-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: shard-b-internal-auth-41ac2418
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-0
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-b-0
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-1
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-b-1
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-2
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-b-2
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-headless
spec:
  clusterIP: None
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-sentinel
spec:
  ports:
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/name: redis-sentinel
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-client
data:
  REDIS_CLIENT_LABEL: cdk8s-redis-sentinel/client-shard-b=true
  REDIS_MASTER_NAME: mymaster
  REDIS_PASSWORD_SECRET_KEY: password
  REDIS_PASSWORD_SECRET_NAME: shard-b-auth
  REDIS_SENTINELS: shard-b-0:26379,shard-b-1:26379,shard-b-2:26379
  REDIS_SENTINELS_JSON: '["shard-b-0:26379","shard-b-1:26379","shard-b-2:26379"]'
  REDIS_SENTINEL_NODES_JSON: '[{"host":"shard-b-0","port":26379},{"host":"shard-b-1","port":26379},{"host":"shard-b-2","port":26379}]'
  REDIS_SENTINEL_PASSWORD_SECRET_KEY: password
  REDIS_SENTINEL_PASSWORD_SECRET_NAME: shard-b-auth
  REDIS_SENTINEL_PORT: "26379"
  REDIS_SENTINEL_SERVICE_ADDRESS: shard-b-sentinel:26379
  REDIS_SERVER_PORT: "6379"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-redis-sentinel/hashed-objects: |
      ConfigMap/shard-b-agent-5f1fc016
      ConfigMap/shard-b-agent-29592c69
      ConfigMap/shard-b-agent-949808e8
      ConfigMap/shard-b-auth-41ac2418
      ConfigMap/shard-b-config-4b788905
      ConfigMap/shard-b-internal-auth-41ac2418
      Job.batch/shard-b-auth-e6fdeb46
      Job.batch/shard-b-internal-auth-e47d7d95
    cdk8s-redis-sentinel/library-version: 0.1.0
    cdk8s-redis-sentinel/objects: |
      ServiceAccount/shard-b-servers
      ServiceAccount/shard-b-auth
      Role.rbac.authorization.k8s.io/shard-b-auth
      RoleBinding.rbac.authorization.k8s.io/shard-b-auth
      ConfigMap/shard-b-acl-users
      ServiceAccount/shard-b-internal-auth
      Role.rbac.authorization.k8s.io/shard-b-internal-auth
      RoleBinding.rbac.authorization.k8s.io/shard-b-internal-auth
      Service/shard-b-0
      Service/shard-b-1
      Service/shard-b-2
      Service/shard-b-headless
      Service/shard-b-sentinel
      ConfigMap/shard-b-client
      StatefulSet.apps/shard-b
      PodDisruptionBudget.policy/shard-b-servers
      NetworkPolicy.networking.k8s.io/shard-b-servers
      NetworkPolicy.networking.k8s.io/shard-b-internal-auth
    cdk8s-redis-sentinel/summary: |-
      {
        "version": 1,
        "topology": {
          "name": "shard-b",
          "clusterDomain": "cluster.local",
          "labels": {},
          "annotations": {},
          "profile": "cache",
          "servers": 3,
          "quorum": 2,
          "spread": {
            "nodes": "required",
            "zones": "preferred"
          },
          "persistence": "none",
          "writeSafety": {
            "minReplicasToWrite": 0
          },
          "failover": {
            "downAfter": "1000ms",
            "failoverTimeout": "10000ms",
            "tiltPeriod": "3000ms",
            "detectNodeLoss": false,
            "switchOverOnSlowDisk": true,
            "pollPeriods": {
              "info": "1000ms",
              "ask": "500ms",
              "ping": "500ms"
            }
          },
          "images": {
            "haproxy": "docker.io/library/haproxy:3.2.26"
          },
          "pod": {
            "terminationGracePeriod": "60s"
          }
        },
        "client": {
          "topology": "shard-b",
          "masterName": "mymaster",
          "sentinels": [
            "shard-b-0:26379",
            "shard-b-1:26379",
            "shard-b-2:26379"
          ],
          "sentinelService": "shard-b-sentinel:26379",
          "ports": [
            6379,
            26379,
            6381
          ],
          "labels": {
            "cdk8s-redis-sentinel/client-shard-b": "true"
          },
          "password": {
            "name": "shard-b-auth",
            "key": "password"
          },
          "sentinelPassword": {
            "name": "shard-b-auth",
            "key": "password"
          }
        },
        "warnings": []
      }
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b
spec:
  minReadySeconds: 15
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: shard-b
      app.kubernetes.io/name: redis-sentinel
  serviceName: shard-b-headless
  template:
    metadata:
      annotations:
        cdk8s-redis-sentinel/revision: shard-b-2c76d3f7
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: shard-b
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-b
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchExpressions:
                  - key: cdk8s-redis-sentinel/spread
                    operator: DoesNotExist
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: shard-b
                  app.kubernetes.io/name: redis-sentinel
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - redis
          env:
            - name: ENGINE
              value: redis
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/library/redis:8.2.13
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - /etc/redis-sentinel/config/switchover.sh
          name: redis
          ports:
            - containerPort: 6379
              name: server
            - containerPort: 8379
              name: agent
            - containerPort: 8380
              name: role
            - containerPort: 8381
              name: peer
            - containerPort: 26379
              name: sentinel
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz?of=redis
              port: 8379
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              ephemeral-storage: 662Mi
              memory: 512Mi
            requests:
              cpu: 100m
              ephemeral-storage: 662Mi
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
      enableServiceLinks: false
      initContainers:
        - command:
            - node
            - --max-old-space-size=48
            - --max-semi-space-size=1
            - --v8-pool-size=1
            - /etc/redis-sentinel/config/agent.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: REVISION
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['cdk8s-redis-sentinel/revision']
            - name: TOPOLOGY
              value: shard-b
            - name: MASTER_NAME
              value: mymaster
            - name: ENGINE
              value: redis
            - name: PROTOCOL
              value: "2"
            - name: PARTS
              value: server sentinel
            - name: REDIS_PORT
              value: "6379"
            - name: SENTINEL_PORT
              value: "26379"
            - name: AGENT_PORT
              value: "8379"
            - name: ROLE_PORT
              value: "8380"
            - name: PEER_PORT
              value: "8381"
            - name: BIND
              value: "* -::*"
            - name: LOCAL
              value: 127.0.0.1
            - name: SERVERS
              value: shard-b-0.$(NAMESPACE).svc.cluster.local. shard-b-1.$(NAMESPACE).svc.cluster.local. shard-b-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: shard-b-0.$(NAMESPACE).svc.cluster.local. shard-b-1.$(NAMESPACE).svc.cluster.local. shard-b-2.$(NAMESPACE).svc.cluster.local.
            - name: QUORUM
              value: "2"
            - name: DOWN_AFTER_MS
              value: "1000"
            - name: FAILOVER_TIMEOUT_MS
              value: "10000"
            - name: WHEN_EMPTY
              value: start
            - name: WHEN_EMPTY_AFTER
              value: "30"
            - name: WHEN_ABANDONED_AFTER
              value: "120"
            - name: MIN_REPLICAS
              value: "0"
            - name: MAX_LAG
              value: "0"
            - name: HOLDS_REPLIES
              value: "no"
            - name: SYNCS_WRITES
              value: "no"
            - name: DETECT_NODE_LOSS
              value: "no"
            - name: SWITCH_OVER_ON_SLOW_DISK
              value: "yes"
            - name: GRACE
              value: "60"
            - name: SENTINEL_DEBUG
              value: TILT-PERIOD 3000 ELECTION-TIMEOUT 1000 INFO-PERIOD 1000 ASK-PERIOD 500 PING-PERIOD 500
            - name: PERSISTENT
              value: "no"
            - name: MEMORY_MIB
              value: "512"
            - name: INTERNAL_PASSWORD_FILE
              value: /etc/redis-sentinel/internal-auth/password
            - name: PASSWORD_FILE
              value: /etc/redis-sentinel/auth/password
            - name: ACL_DIR
              value: /etc/redis-sentinel/acl
            - name: USERS_DIR
              value: /etc/redis-sentinel/users
            - name: KEPT_DIR
              value: /run/redis-sentinel-agent
            - name: CONFIG_DIR
              value: /etc/redis-sentinel/config
            - name: DATA_DIR
              value: /data
            - name: RUN_DIR
              value: /run/redis-sentinel
          image: docker.io/library/node:26.15.1-slim
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: 8379
            periodSeconds: 10
            timeoutSeconds: 5
          name: agent
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 48Mi
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /etc/redis-sentinel/internal-auth
              name: internal-auth
              readOnly: true
            - mountPath: /etc/redis-sentinel/auth
              name: auth
              readOnly: true
            - mountPath: /etc/redis-sentinel/acl
              name: acl
              readOnly: true
            - mountPath: /etc/redis-sentinel/users
              name: users
              readOnly: true
            - mountPath: /run/redis-sentinel-agent
              name: kept
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - sentinel
          env:
            - name: ENGINE
              value: redis
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/library/redis:8.2.13
          name: sentinel
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz?of=sentinel
              port: 8379
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 64Mi
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-b-servers
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: shard-b
              app.kubernetes.io/name: redis-sentinel
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: shard-b-config-4b788905
              - configMap:
                  name: shard-b-agent-5f1fc016
              - configMap:
                  name: shard-b-agent-29592c69
              - configMap:
                  name: shard-b-agent-949808e8
        - name: internal-auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: shard-b-internal-auth
        - name: auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: shard-b-auth
        - name: acl
          projected:
            defaultMode: 288
            sources:
              - configMap:
                  items:
                    - key: users.json
                      path: "@users.json"
                  name: shard-b-acl-users
              - secret:
                  name: shard-b-auth
                  optional: true
        - name: users
          projected:
            defaultMode: 288
            sources:
              - secret:
                  items:
                    - key: verification
                      path: verification
                  name: shard-b-internal-auth
                  optional: true
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: kept
        - emptyDir:
            medium: Memory
            sizeLimit: 16Mi
          name: run
        - emptyDir:
            sizeLimit: 512Mi
          name: data
  updateStrategy:
    type: RollingUpdate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-servers
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: shard-b
      app.kubernetes.io/name: redis-sentinel
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-servers
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
          protocol: TCP
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8379
          protocol: TCP
        - port: 8381
          protocol: TCP
      to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-b
              app.kubernetes.io/name: redis-sentinel
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-b
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-shard-b: "true"
      ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-b
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8381
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-b
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - verification
            matchLabels:
              app.kubernetes.io/instance: shard-b
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 8379
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-shard-b: "true"
      ports:
        - port: 8380
          protocol: TCP
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - server
          - sentinel
    matchLabels:
      app.kubernetes.io/instance: shard-b
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shard-b
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-b
  name: shard-b-internal-auth
spec:
  egress:
    - {}
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - secret
    matchLabels:
      app.kubernetes.io/instance: shard-b
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-servers
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-config-4b788905
data:
  launch.sh: |
    #!/bin/sh
    # launch.sh redis | sentinel: starts that process when the agent orders it, and forwards signals to it. The agent writes
    # `start TOKEN` or `kill TOKEN` to the pipe redis.orders or sentinel.orders. Each run of this script has a new token, so
    # orders for an earlier run are ignored. While the agent is down, no process is started or stopped.
    set -eu
    umask 077

    at=$RUN_DIR/$1
    case $1 in
      redis) set -- "$ENGINE-server" "$RUN_DIR/redis.conf" ;;
      sentinel) set -- "$ENGINE-server" "$DATA_DIR/sentinel/sentinel.conf" --sentinel ;;
    esac

    # await ORDER: waits for that order. Run it in the background: signals interrupt `wait`, but not `read` in all shells.
    await() {
      while read -r line <&3 && [ "$line" != "$1 $token" ]; do
        handle "$line" || :
      done
    } 2>/dev/null

    # handle ORDER: executes the other orders. `again TOKEN` makes the script begin a new run when the process has exited,
    # which avoids the kubelet's restart delay. `check TOKEN` asks whether the process is exiting. Any other order asks for
    # the memory limit, which only this container can read.
    handle() {
      if [ "$1" = "again $token" ]; then
        : >"$token.again"
      elif [ "$1" != "check $token" ]; then
        cat /sys/fs/cgroup/memory.max >"$at.limit"
      elif is_exiting; then
        rm -f "$at.running"
      fi
    }

    # Succeeds while the kernel frees the memory of the process, which it does before it reports the exit.
    is_exiting() {
      read -r pages _ <"/proc/${server:-}/statm" && [ "$pages" = 0 ]
    }

    stop_reader() {
      kill "${reader:-}" 2>/dev/null || :
    }

    kill_when_ordered() {
      if await kill; then
        kill -KILL "$server"
      fi
    }

    # A server ignores SIGTERM while it writes its first append-only file, so the signal is repeated.
    # shellcheck disable=SC2317,SC2329 # Only a trap calls this function.
    forward_signal() {
      interrupted=yes
      terminating=yes
      while kill -TERM "$server" 2>/dev/null; do
        sleep 1
      done &
    }

    # Sets `status` to the exit status of the process. If a signal interrupts `wait`, it returns over 128 and is repeated.
    wait_for_exit() {
      while :; do
        status=0
        interrupted=no
        wait "$server" || status=$?
        if [ "$interrupted" = no ] || [ "$status" -le 128 ]; then
          break
        fi
      done
    }

    # run COMMAND...: waits for the order to start, runs the process, and reports its exit.
    run() {
      # The kernel's uuid file is missing in gVisor and constant in Sysbox.
      token=$(mktemp -u "$at.XXXXXXXXXX")
      server=
      rm -f "$at.running"
      printf '%s\n%s\n' "$token" "$("$1" --version)" >"$at.new"
      mv "$at.new" "$at.waiting"
      await start &
      reader=$!
      wait "$reader"

      mv "$at.waiting" "$at.running"
      "$@" 3<&- &
      server=$!
      trap forward_signal TERM INT
      kill_when_ordered &
      reader=$!
      wait_for_exit

      stop_reader
      printf '%s %s\n' "$token" "$status" >"$at.new"
      mv "$at.new" "$at.ended"
      rm -f "$at.running"
    }

    # Process 1 of a container ignores every signal that it has no handler for.
    exit_on_signal() {
      trap 'stop_reader; exit 143' TERM INT
    }

    exit_on_signal
    # The pipe is opened for writing too, so that reads never reach EOF.
    [ -p "$at.orders" ] || mkfifo "$at.orders"
    exec 3<>"$at.orders"

    run "$@"
    while [ -e "$token.again" ]; do
      exit_on_signal
      rm -f "$token.again"
      [ "${terminating:-no}" = no ] || break
      run "$@"
    done
    exit "$status"
  redis.conf: |
    # The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.
    busy-reply-threshold <busy-reply-ms>
    protected-mode no
    tcp-keepalive 60
    loglevel notice
    hide-user-data-from-log yes
    shutdown-timeout 20
    latency-monitor-threshold 100
    crash-memcheck-enabled no
    lazyfree-lazy-expire yes
    lazyfree-lazy-eviction yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    lazyfree-lazy-user-flush yes
    replica-lazy-flush yes
    maxmemory 378661765
    maxmemory-policy allkeys-lru
    maxmemory-eviction-tenacity 20
    maxmemory-clients 77824000
    maxclients 10000
    client-output-buffer-limit normal 38912000 0 0
    proto-max-bulk-len 31129600
    client-output-buffer-limit pubsub 33554432 8388608 60
    client-output-buffer-limit replica 107374182 0 0
    active-defrag-ignore-bytes 16777216
    active-defrag-threshold-lower 5
    active-defrag-threshold-upper 25
    active-defrag-cycle-max 50
    save ""
    appendonly no
    rdb-del-sync-files yes
    repl-backlog-size 16777216
    repl-backlog-ttl 0
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    repl-rdb-channel yes
    replica-full-sync-buffer-limit 122498843
    repl-timeout 20
    replica-serve-stale-data yes
    propagation-error-behavior panic-on-replicas
    min-replicas-to-write 0
    min-replicas-max-lag 0
    # Unless activedefrag is set here, the agent turns it on if the server supports it.

    bind <bind-addresses>
    port <port>
    replica-announce-ip <own-address>
    replica-announce-port <announced-port>
    dir <data-directory>
    pidfile <pid-file>
    # 'replica-serve-stale-data no' until the first sync, and any settings that are needed to load the data files.
    <load-directives>

    requirepass <password>
    # The users in users.acl and users.json, with hashes of their passwords. 'default' has no administrative commands.
    <acl-users>
    masteruser <replication-user>
    masterauth <replication-password>

    # Every server starts as a replica without a master, so an empty server cannot wipe the others.
    # Its agent then sends REPLICAOF NO ONE if it is elected, or REPLICAOF with the address of the master.
    replicaof <own-address> <closed-port>
    # Sentinel cannot promote this server until the agent raises the priority, after the first sync.
    replica-priority 0
  sentinel-users.acl: |
    user default &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
    user agent &* -@all +ping +info +publish +subscribe +acl|setuser +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels +sentinel|is-master-down-by-addr +sentinel|debug +sentinel|set +sentinel|config +acl|deluser +client|setname +client|list +client|kill
    user sentinel &__sentinel__:hello -@all +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr
    user exporter -@all +ping +info +client|setname +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum
    user diagnostics -@all +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +ping +client|setname +client|list +acl|log
    user cli:admin ~* &* +@all -sentinel|failover
    user verification &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
  sentinel.conf: |
    # The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.
    bind <bind-addresses>
    port <port>
    # If the pod has a gateway, it connects to this socket.
    unixsocket <gateway-socket>
    unixsocketperm 600
    dir <data-directory>
    sentinel myid <sentinel-id>
    sentinel announce-ip <own-address>
    sentinel announce-port <announced-port>

    # The last number is the quorum: how many Sentinels must agree that the master is down.
    sentinel monitor mymaster <master-address> <master-port> 2
    protected-mode no
    loglevel notice
    maxclients 4751
    sentinel down-after-milliseconds mymaster 1000
    sentinel failover-timeout mymaster 10000
    sentinel parallel-syncs mymaster 1
    sentinel rename-command mymaster SCRIPT PING
    sentinel resolve-hostnames no
    sentinel deny-scripts-reconfig yes

    # The users in sentinel-users.acl, with hashes of their passwords. They replace requirepass, because Sentinel
    # keeps this file on the volume.
    <acl-users>
    sentinel sentinel-user <peer-user>
    sentinel sentinel-pass <peer-password>
    sentinel auth-user mymaster <server-user>
    sentinel auth-pass mymaster <server-password>

    sentinel config-epoch mymaster <config-epoch>
    sentinel leader-epoch mymaster <leader-epoch>
    sentinel current-epoch <current-epoch>
    <known-replicas>
    <known-sentinels>
  switchover.sh: |
    #!/bin/sh
    # switchover.sh: the server's preStop hook. It asks the agent for a switchover, and waits until that is done. It gives up
    # 35 s before the grace period ends, so that after SIGTERM the server can wait for its replicas and write to disk.
    set -eu

    at=$RUN_DIR/hand-over

    # Sets `seconds` to the node's uptime, which does not step when the wall clock does.
    read_uptime() {
      read -r seconds _ </proc/uptime || return
      seconds=${seconds%.*}
    }

    has_time_left() {
      read_uptime && [ "$seconds" -lt "$deadline" ]
    }

    is_running() {
      [ -e "$RUN_DIR/redis.running" ]
    }

    is_running || exit 0
    read_uptime
    deadline=$((seconds + GRACE - 35))

    rm -f "$at.done"
    : >"$at.asked"
    while has_time_left && [ ! -e "$at.done" ] && is_running; do
      sleep 0.1
    done
    rm -f "$at.asked" "$at.done"
  users.acl: |
    user default %R~* ~[^r]* ~r[^e]* ~r ~re[^d]* ~re ~red[^i]* ~red ~redi[^s]* ~redi ~redis[^-]* ~redis ~redis-[^s]* ~redis- ~redis-s[^e]* ~redis-s ~redis-se[^n]* ~redis-se ~redis-sen[^t]* ~redis-sen ~redis-sent[^i]* ~redis-sent ~redis-senti[^n]* ~redis-senti ~redis-sentin[^e]* ~redis-sentin ~redis-sentine[^l]* ~redis-sentine ~redis-sentinel[^:]* ~redis-sentinel ~redis-sentinel:[^a]* ~redis-sentinel: ~redis-sentinel:a[^g]* ~redis-sentinel:a ~redis-sentinel:ag[^e]* ~redis-sentinel:ag ~redis-sentinel:age[^n]* ~redis-sentinel:age ~redis-sentinel:agen[^t]* ~redis-sentinel:agen ~redis-sentinel:agent[^:]* ~redis-sentinel:agent ~redis-sentinel:agent:[^m]* ~redis-sentinel:agent: ~redis-sentinel:agent:m[^a]* ~redis-sentinel:agent:m ~redis-sentinel:agent:ma[^r]* ~redis-sentinel:agent:ma ~redis-sentinel:agent:mar[^k]* ~redis-sentinel:agent:mar ~redis-sentinel:agent:mark?* ~ &* -@all +@all -@admin -migrate -script|debug +role +client|list +module|list +lastsave -hexpire -hexpireat -hpexpire -hpexpireat -hsetex -hgetex -vadd -publish (+publish &[^_r]* &_[^_]* &_ &__[^s]* &__ &__s[^e]* &__s &__se[^n]* &__se &__sen[^t]* &__sen &__sent[^i]* &__sent &__senti[^n]* &__senti &__sentin[^e]* &__sentin &__sentine[^l]* &__sentine &__sentinel[^_]* &__sentinel &__sentinel_[^_]* &__sentinel_ &__sentinel__[^:]* &__sentinel__ &__sentinel__:[^h]* &__sentinel__: &__sentinel__:h[^e]* &__sentinel__:h &__sentinel__:he[^l]* &__sentinel__:he &__sentinel__:hel[^l]* &__sentinel__:hel &__sentinel__:hell[^o]* &__sentinel__:hell &__sentinel__:hello?* &r[^e]* &r &re[^d]* &re &red[^i]* &red &redi[^s]* &redi &redis[^-]* &redis &redis-[^s]* &redis- &redis-s[^e]* &redis-s &redis-se[^n]* &redis-se &redis-sen[^t]* &redis-sen &redis-sent[^i]* &redis-sent &redis-senti[^n]* &redis-senti &redis-sentin[^e]* &redis-sentin &redis-sentine[^l]* &redis-sentine &redis-sentinel[^:]* &redis-sentinel &redis-sentinel:[^a]* &redis-sentinel: &redis-sentinel:a[^g]* &redis-sentinel:a &redis-sentinel:ag[^e]* &redis-sentinel:ag &redis-sentinel:age[^n]* &redis-sentinel:age &redis-sentinel:agen[^t]* &redis-sentinel:agen &redis-sentinel:agent[^:]* &redis-sentinel:agent &redis-sentinel:agent:[^c]* &redis-sentinel:agent: &redis-sentinel:agent:c[^o]* &redis-sentinel:agent:c &redis-sentinel:agent:co[^n]* &redis-sentinel:agent:co &redis-sentinel:agent:con[^f]* &redis-sentinel:agent:con &redis-sentinel:agent:conf[^i]* &redis-sentinel:agent:conf &redis-sentinel:agent:confi[^r]* &redis-sentinel:agent:confi &redis-sentinel:agent:confir[^m]* &redis-sentinel:agent:confir &redis-sentinel:agent:confirm?*)
    user agent ~redis-sentinel:agent:mark -@all +ping +info +multi +exec +set +del +eval +bgsave +acl|list +acl|users +acl|setuser +config|get +config|set +client|setname +client|no-evict +client|list +client|kill +client|pause +client|unpause +acl|deluser +acl|dryrun +command|info +script|kill +function|kill +memory|purge
    user replication -@all +ping +psync +sync +replconf
    user sentinel &__sentinel__:hello -@all +ping +info +role +publish +subscribe +multi +exec +slaveof +config|rewrite +client|setname +client|kill
    user exporter -@all +ping +info +slowlog|get +slowlog|len +latency|latest +latency|histogram +client|setname
    user diagnostics %R~* -@all +ping +info +role +select +readonly +dbsize +command|info +command|docs +client|setname +client|list +acl|log +slowlog|get +slowlog|len +latency|latest +latency|history +latency|histogram +latency|doctor +memory|usage +memory|stats +memory|doctor +object|encoding +object|freq +object|idletime +scan +type +ttl +pttl +strlen +llen +hlen +scard +zcard +xlen
    user cli:admin ~* &* +@all
    user verification ~redis-sentinel:verification:* %R~* -@all +ping +info +role +hello +set +get +mget +del +unlink +ttl +wait +client|setname +client|list +select +scan +randomkey +watch +multi +exec +eval_ro +type +pttl +pexpiretime +strlen +getrange +llen +lrange +zcard +zrange +xlen +xrange +scard +smembers +hlen +hgetall
immutable: true
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-auth
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
  - apiGroups:
      - ""
    resourceNames:
      - shard-c-auth
    resources:
      - secrets
    verbs:
      - get
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shard-c-auth
subjects:
  - kind: ServiceAccount
    name: shard-c-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-auth-d9a0b65a
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secret
        app.kubernetes.io/instance: shard-c
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-c
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/create-secret.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SECRET_NAME
              value: shard-c-auth
            - name: SECRET_KEY
              value: password
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"shard-c","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"shard-c"}'
          image: docker.io/library/node:26.15.1-slim
          name: create-secret
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/program
              name: program
              readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-c-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: shard-c-auth-41ac2418
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    cdk8s-redis-sentinel/users-revision: users-b9922fa4
  labels:
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-acl-users
data:
  users.json: |
    {
      "revision": "users-b9922fa4",
      "defaultUser": "open",
      "passwordKey": "password",
      "users": []
    }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-internal-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-internal-auth
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
  - apiGroups:
      - ""
    resourceNames:
      - shard-c-internal-auth
    resources:
      - secrets
    verbs:
      - get
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-internal-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shard-c-internal-auth
subjects:
  - kind: ServiceAccount
    name: shard-c-internal-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-internal-auth-5f8d0f4e
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secret
        app.kubernetes.io/instance: shard-c
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-c
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/create-secret.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SECRET_NAME
              value: shard-c-internal-auth
            - name: SECRET_KEY
              value: password verification
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"shard-c","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"shard-c"}'
          image: docker.io/library/node:26.15.1-slim
          name: create-secret
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/program
              name: program
              readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-c-internal-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: shard-c-internal-auth-41ac2418
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-0
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-c-0
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-1
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-c-1
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-2
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: shard-c-2
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-headless
spec:
  clusterIP: None
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6379
    - appProtocol: tcp
      name: role
      port: 8380
      targetPort: role
    - appProtocol: tcp
      name: agent
      port: 8379
      targetPort: agent
    - appProtocol: tcp
      name: peer
      port: 8381
      targetPort: peer
    - appProtocol: tcp
      name: member-redis
      port: 6380
      targetPort: server
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
    - appProtocol: tcp
      name: member-sentinel
      port: 26380
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-sentinel
spec:
  ports:
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/name: redis-sentinel
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-client
data:
  REDIS_CLIENT_LABEL: cdk8s-redis-sentinel/client-shard-c=true
  REDIS_MASTER_NAME: mymaster
  REDIS_PASSWORD_SECRET_KEY: password
  REDIS_PASSWORD_SECRET_NAME: shard-c-auth
  REDIS_SENTINELS: shard-c-0:26379,shard-c-1:26379,shard-c-2:26379
  REDIS_SENTINELS_JSON: '["shard-c-0:26379","shard-c-1:26379","shard-c-2:26379"]'
  REDIS_SENTINEL_NODES_JSON: '[{"host":"shard-c-0","port":26379},{"host":"shard-c-1","port":26379},{"host":"shard-c-2","port":26379}]'
  REDIS_SENTINEL_PASSWORD_SECRET_KEY: password
  REDIS_SENTINEL_PASSWORD_SECRET_NAME: shard-c-auth
  REDIS_SENTINEL_PORT: "26379"
  REDIS_SENTINEL_SERVICE_ADDRESS: shard-c-sentinel:26379
  REDIS_SERVER_PORT: "6379"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-redis-sentinel/hashed-objects: |
      ConfigMap/shard-c-agent-5f1fc016
      ConfigMap/shard-c-agent-29592c69
      ConfigMap/shard-c-agent-949808e8
      ConfigMap/shard-c-auth-41ac2418
      ConfigMap/shard-c-config-4b788905
      ConfigMap/shard-c-internal-auth-41ac2418
      Job.batch/shard-c-auth-d9a0b65a
      Job.batch/shard-c-internal-auth-5f8d0f4e
    cdk8s-redis-sentinel/library-version: 0.1.0
    cdk8s-redis-sentinel/objects: |
      ServiceAccount/shard-c-servers
      ServiceAccount/shard-c-auth
      Role.rbac.authorization.k8s.io/shard-c-auth
      RoleBinding.rbac.authorization.k8s.io/shard-c-auth
      ConfigMap/shard-c-acl-users
      ServiceAccount/shard-c-internal-auth
      Role.rbac.authorization.k8s.io/shard-c-internal-auth
      RoleBinding.rbac.authorization.k8s.io/shard-c-internal-auth
      Service/shard-c-0
      Service/shard-c-1
      Service/shard-c-2
      Service/shard-c-headless
      Service/shard-c-sentinel
      ConfigMap/shard-c-client
      StatefulSet.apps/shard-c
      PodDisruptionBudget.policy/shard-c-servers
      NetworkPolicy.networking.k8s.io/shard-c-servers
      NetworkPolicy.networking.k8s.io/shard-c-internal-auth
    cdk8s-redis-sentinel/summary: |-
      {
        "version": 1,
        "topology": {
          "name": "shard-c",
          "clusterDomain": "cluster.local",
          "labels": {},
          "annotations": {},
          "profile": "cache",
          "servers": 3,
          "quorum": 2,
          "spread": {
            "nodes": "required",
            "zones": "preferred"
          },
          "persistence": "none",
          "writeSafety": {
            "minReplicasToWrite": 0
          },
          "failover": {
            "downAfter": "1000ms",
            "failoverTimeout": "10000ms",
            "tiltPeriod": "3000ms",
            "detectNodeLoss": false,
            "switchOverOnSlowDisk": true,
            "pollPeriods": {
              "info": "1000ms",
              "ask": "500ms",
              "ping": "500ms"
            }
          },
          "images": {
            "haproxy": "docker.io/library/haproxy:3.2.26"
          },
          "pod": {
            "terminationGracePeriod": "60s"
          }
        },
        "client": {
          "topology": "shard-c",
          "masterName": "mymaster",
          "sentinels": [
            "shard-c-0:26379",
            "shard-c-1:26379",
            "shard-c-2:26379"
          ],
          "sentinelService": "shard-c-sentinel:26379",
          "ports": [
            6379,
            26379,
            6381
          ],
          "labels": {
            "cdk8s-redis-sentinel/client-shard-c": "true"
          },
          "password": {
            "name": "shard-c-auth",
            "key": "password"
          },
          "sentinelPassword": {
            "name": "shard-c-auth",
            "key": "password"
          }
        },
        "warnings": []
      }
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c
spec:
  minReadySeconds: 15
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: shard-c
      app.kubernetes.io/name: redis-sentinel
  serviceName: shard-c-headless
  template:
    metadata:
      annotations:
        cdk8s-redis-sentinel/revision: shard-c-c2627fde
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: shard-c
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: shard-c
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchExpressions:
                  - key: cdk8s-redis-sentinel/spread
                    operator: DoesNotExist
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: shard-c
                  app.kubernetes.io/name: redis-sentinel
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - redis
          env:
            - name: ENGINE
              value: redis
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/library/redis:8.2.13
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - /etc/redis-sentinel/config/switchover.sh
          name: redis
          ports:
            - containerPort: 6379
              name: server
            - containerPort: 8379
              name: agent
            - containerPort: 8380
              name: role
            - containerPort: 8381
              name: peer
            - containerPort: 26379
              name: sentinel
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz?of=redis
              port: 8379
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              ephemeral-storage: 662Mi
              memory: 512Mi
            requests:
              cpu: 100m
              ephemeral-storage: 662Mi
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
      enableServiceLinks: false
      initContainers:
        - command:
            - node
            - --max-old-space-size=48
            - --max-semi-space-size=1
            - --v8-pool-size=1
            - /etc/redis-sentinel/config/agent.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: REVISION
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['cdk8s-redis-sentinel/revision']
            - name: TOPOLOGY
              value: shard-c
            - name: MASTER_NAME
              value: mymaster
            - name: ENGINE
              value: redis
            - name: PROTOCOL
              value: "2"
            - name: PARTS
              value: server sentinel
            - name: REDIS_PORT
              value: "6379"
            - name: SENTINEL_PORT
              value: "26379"
            - name: AGENT_PORT
              value: "8379"
            - name: ROLE_PORT
              value: "8380"
            - name: PEER_PORT
              value: "8381"
            - name: BIND
              value: "* -::*"
            - name: LOCAL
              value: 127.0.0.1
            - name: SERVERS
              value: shard-c-0.$(NAMESPACE).svc.cluster.local. shard-c-1.$(NAMESPACE).svc.cluster.local. shard-c-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: shard-c-0.$(NAMESPACE).svc.cluster.local. shard-c-1.$(NAMESPACE).svc.cluster.local. shard-c-2.$(NAMESPACE).svc.cluster.local.
            - name: QUORUM
              value: "2"
            - name: DOWN_AFTER_MS
              value: "1000"
            - name: FAILOVER_TIMEOUT_MS
              value: "10000"
            - name: WHEN_EMPTY
              value: start
            - name: WHEN_EMPTY_AFTER
              value: "30"
            - name: WHEN_ABANDONED_AFTER
              value: "120"
            - name: MIN_REPLICAS
              value: "0"
            - name: MAX_LAG
              value: "0"
            - name: HOLDS_REPLIES
              value: "no"
            - name: SYNCS_WRITES
              value: "no"
            - name: DETECT_NODE_LOSS
              value: "no"
            - name: SWITCH_OVER_ON_SLOW_DISK
              value: "yes"
            - name: GRACE
              value: "60"
            - name: SENTINEL_DEBUG
              value: TILT-PERIOD 3000 ELECTION-TIMEOUT 1000 INFO-PERIOD 1000 ASK-PERIOD 500 PING-PERIOD 500
            - name: PERSISTENT
              value: "no"
            - name: MEMORY_MIB
              value: "512"
            - name: INTERNAL_PASSWORD_FILE
              value: /etc/redis-sentinel/internal-auth/password
            - name: PASSWORD_FILE
              value: /etc/redis-sentinel/auth/password
            - name: ACL_DIR
              value: /etc/redis-sentinel/acl
            - name: USERS_DIR
              value: /etc/redis-sentinel/users
            - name: KEPT_DIR
              value: /run/redis-sentinel-agent
            - name: CONFIG_DIR
              value: /etc/redis-sentinel/config
            - name: DATA_DIR
              value: /data
            - name: RUN_DIR
              value: /run/redis-sentinel
          image: docker.io/library/node:26.15.1-slim
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: 8379
            periodSeconds: 10
            timeoutSeconds: 5
          name: agent
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 48Mi
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /etc/redis-sentinel/internal-auth
              name: internal-auth
              readOnly: true
            - mountPath: /etc/redis-sentinel/auth
              name: auth
              readOnly: true
            - mountPath: /etc/redis-sentinel/acl
              name: acl
              readOnly: true
            - mountPath: /etc/redis-sentinel/users
              name: users
              readOnly: true
            - mountPath: /run/redis-sentinel-agent
              name: kept
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - sentinel
          env:
            - name: ENGINE
              value: redis
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/library/redis:8.2.13
          name: sentinel
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz?of=sentinel
              port: 8379
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 64Mi
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/config
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis-sentinel
              name: run
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shard-c-servers
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: shard-c
              app.kubernetes.io/name: redis-sentinel
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: shard-c-config-4b788905
              - configMap:
                  name: shard-c-agent-5f1fc016
              - configMap:
                  name: shard-c-agent-29592c69
              - configMap:
                  name: shard-c-agent-949808e8
        - name: internal-auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: shard-c-internal-auth
        - name: auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: shard-c-auth
        - name: acl
          projected:
            defaultMode: 288
            sources:
              - configMap:
                  items:
                    - key: users.json
                      path: "@users.json"
                  name: shard-c-acl-users
              - secret:
                  name: shard-c-auth
                  optional: true
        - name: users
          projected:
            defaultMode: 288
            sources:
              - secret:
                  items:
                    - key: verification
                      path: verification
                  name: shard-c-internal-auth
                  optional: true
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: kept
        - emptyDir:
            medium: Memory
            sizeLimit: 16Mi
          name: run
        - emptyDir:
            sizeLimit: 512Mi
          name: data
  updateStrategy:
    type: RollingUpdate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-servers
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: shard-c
      app.kubernetes.io/name: redis-sentinel
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-servers
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
          protocol: TCP
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8379
          protocol: TCP
        - port: 8381
          protocol: TCP
      to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-c
              app.kubernetes.io/name: redis-sentinel
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-c
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-shard-c: "true"
      ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-c
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8381
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - server
                  - sentinel
            matchLabels:
              app.kubernetes.io/instance: shard-c
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - verification
            matchLabels:
              app.kubernetes.io/instance: shard-c
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 8379
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-shard-c: "true"
      ports:
        - port: 8380
          protocol: TCP
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - server
          - sentinel
    matchLabels:
      app.kubernetes.io/instance: shard-c
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shard-c
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: shard-c
  name: shard-c-internal-auth
spec:
  egress:
    - {}
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - secret
    matchLabels:
      app.kubernetes.io/instance: shard-c
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
