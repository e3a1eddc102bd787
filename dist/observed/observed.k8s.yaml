apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-servers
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-config-5dd88cff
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
    maxmemory-policy noeviction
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
    appendonly yes
    appendfsync always
    aof-use-rdb-preamble yes
    aof-timestamp-enabled yes
    repl-backlog-size 16777216
    repl-backlog-ttl 0
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    repl-timeout 20
    replica-serve-stale-data yes
    propagation-error-behavior panic-on-replicas
    min-replicas-to-write 1
    min-replicas-max-lag 2
    # Unless activedefrag is set here, the agent turns it on if the server supports it.

    bind <bind-addresses>
    port <port>
    # Clients connect to the relay, which uses this socket.
    unixsocket <relay-socket>
    unixsocketperm 600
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
    user default &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +sentinel|get-primary-addr-by-name +sentinel|primary +sentinel|primaries
    user agent &* -@all +ping +info +publish +subscribe +acl|setuser +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels +sentinel|is-master-down-by-addr +sentinel|debug +sentinel|set +sentinel|config +acl|deluser +client|setname +client|list +client|kill
    user sentinel &__sentinel__:hello -@all +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr
    user exporter -@all +ping +info +client|setname +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum
    user diagnostics -@all +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +sentinel|get-primary-addr-by-name +sentinel|primary +sentinel|primaries +ping +client|setname +client|list +acl|log
    user cli:admin ~* &* +@all
    user verification &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +sentinel|get-primary-addr-by-name +sentinel|primary +sentinel|primaries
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
    sentinel down-after-milliseconds mymaster 3000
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
    user default %R~* ~[^r]* ~r[^e]* ~r ~re[^d]* ~re ~red[^i]* ~red ~redi[^s]* ~redi ~redis[^-]* ~redis ~redis-[^s]* ~redis- ~redis-s[^e]* ~redis-s ~redis-se[^n]* ~redis-se ~redis-sen[^t]* ~redis-sen ~redis-sent[^i]* ~redis-sent ~redis-senti[^n]* ~redis-senti ~redis-sentin[^e]* ~redis-sentin ~redis-sentine[^l]* ~redis-sentine ~redis-sentinel[^:]* ~redis-sentinel ~redis-sentinel:[^a]* ~redis-sentinel: ~redis-sentinel:a[^g]* ~redis-sentinel:a ~redis-sentinel:ag[^e]* ~redis-sentinel:ag ~redis-sentinel:age[^n]* ~redis-sentinel:age ~redis-sentinel:agen[^t]* ~redis-sentinel:agen ~redis-sentinel:agent[^:]* ~redis-sentinel:agent ~redis-sentinel:agent:[^m]* ~redis-sentinel:agent: ~redis-sentinel:agent:m[^a]* ~redis-sentinel:agent:m ~redis-sentinel:agent:ma[^r]* ~redis-sentinel:agent:ma ~redis-sentinel:agent:mar[^k]* ~redis-sentinel:agent:mar ~redis-sentinel:agent:mark?* ~ &* -@all +@all -@admin -migrate -script|debug +role +client|list +module|list +lastsave -publish (+publish &[^_r]* &_[^_]* &_ &__[^s]* &__ &__s[^e]* &__s &__se[^n]* &__se &__sen[^t]* &__sen &__sent[^i]* &__sent &__senti[^n]* &__senti &__sentin[^e]* &__sentin &__sentine[^l]* &__sentine &__sentinel[^_]* &__sentinel &__sentinel_[^_]* &__sentinel_ &__sentinel__[^:]* &__sentinel__ &__sentinel__:[^h]* &__sentinel__: &__sentinel__:h[^e]* &__sentinel__:h &__sentinel__:he[^l]* &__sentinel__:he &__sentinel__:hel[^l]* &__sentinel__:hel &__sentinel__:hell[^o]* &__sentinel__:hell &__sentinel__:hello?* &r[^e]* &r &re[^d]* &re &red[^i]* &red &redi[^s]* &redi &redis[^-]* &redis &redis-[^s]* &redis- &redis-s[^e]* &redis-s &redis-se[^n]* &redis-se &redis-sen[^t]* &redis-sen &redis-sent[^i]* &redis-sent &redis-senti[^n]* &redis-senti &redis-sentin[^e]* &redis-sentin &redis-sentine[^l]* &redis-sentine &redis-sentinel[^:]* &redis-sentinel &redis-sentinel:[^a]* &redis-sentinel: &redis-sentinel:a[^g]* &redis-sentinel:a &redis-sentinel:ag[^e]* &redis-sentinel:ag &redis-sentinel:age[^n]* &redis-sentinel:age &redis-sentinel:agen[^t]* &redis-sentinel:agen &redis-sentinel:agent[^:]* &redis-sentinel:agent &redis-sentinel:agent:[^c]* &redis-sentinel:agent: &redis-sentinel:agent:c[^o]* &redis-sentinel:agent:c &redis-sentinel:agent:co[^n]* &redis-sentinel:agent:co &redis-sentinel:agent:con[^f]* &redis-sentinel:agent:con &redis-sentinel:agent:conf[^i]* &redis-sentinel:agent:conf &redis-sentinel:agent:confi[^r]* &redis-sentinel:agent:confi &redis-sentinel:agent:confir[^m]* &redis-sentinel:agent:confir &redis-sentinel:agent:confirm?*)
    user agent ~redis-sentinel:agent:mark -@all +ping +info +multi +exec +set +del +eval +bgsave +acl|list +acl|users +acl|setuser +config|get +config|set +client|setname +client|no-evict +client|list +client|kill +client|pause +client|unpause +acl|deluser +acl|dryrun +command|info +script|kill +function|kill +memory|purge
    user gateway %R~* &redis-sentinel:agent:confirm -@all +@connection -@admin -@dangerous +info +role +spublish +wait +client|no-evict +client|list +latency|histogram
    user replication -@all +ping +psync +sync +replconf
    user sentinel &__sentinel__:hello -@all +ping +info +role +publish +subscribe +multi +exec +slaveof +config|rewrite +client|setname +client|kill +failover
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-auth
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
      - observed-auth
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: observed-auth
subjects:
  - kind: ServiceAccount
    name: observed-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-auth-c74e8d06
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
        app.kubernetes.io/instance: observed
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: observed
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
              value: observed-auth
            - name: SECRET_KEY
              value: password
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"observed","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"observed"}'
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
      serviceAccountName: observed-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: observed-auth-41ac2418
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    cdk8s-redis-sentinel/users-revision: users-b9922fa4
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-acl-users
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-internal-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-internal-auth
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
      - observed-internal-auth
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-internal-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: observed-internal-auth
subjects:
  - kind: ServiceAccount
    name: observed-internal-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-internal-auth-030577af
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
        app.kubernetes.io/instance: observed
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: observed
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
              value: observed-internal-auth
            - name: SECRET_KEY
              value: password verification
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"observed","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"observed"}'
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
      serviceAccountName: observed-internal-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: observed-internal-auth-41ac2418
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-0
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6381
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: observed-0
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-1
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6381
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: observed-1
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-2
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: 6379
    - appProtocol: tcp
      name: read
      port: 6381
      targetPort: 6381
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: observed-2
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-headless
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
      targetPort: 6381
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
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-sentinel
spec:
  ports:
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-client
data:
  REDIS_CLIENT_LABEL: cdk8s-redis-sentinel/client-observed=true
  REDIS_MASTER_ADDRESS: observed-master:6379
  REDIS_MASTER_HOST: observed-master
  REDIS_MASTER_NAME: mymaster
  REDIS_PASSWORD_SECRET_KEY: password
  REDIS_PASSWORD_SECRET_NAME: observed-auth
  REDIS_READ_ADDRESS: observed-read:6379
  REDIS_READ_HOST: observed-read
  REDIS_SENTINELS: observed-0:26379,observed-1:26379,observed-2:26379
  REDIS_SENTINELS_JSON: '["observed-0:26379","observed-1:26379","observed-2:26379"]'
  REDIS_SENTINEL_NODES_JSON: '[{"host":"observed-0","port":26379},{"host":"observed-1","port":26379},{"host":"observed-2","port":26379}]'
  REDIS_SENTINEL_PASSWORD_SECRET_KEY: password
  REDIS_SENTINEL_PASSWORD_SECRET_NAME: observed-auth
  REDIS_SENTINEL_PORT: "26379"
  REDIS_SENTINEL_SERVICE_ADDRESS: observed-sentinel:26379
  REDIS_SERVER_PORT: "6379"
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-master
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: master
  selector:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-read
spec:
  ports:
    - appProtocol: tcp
      name: redis
      port: 6379
      targetPort: read
  selector:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-redis-sentinel/hashed-objects: |
      ConfigMap/observed-agent-5f1fc016
      ConfigMap/observed-agent-29592c69
      ConfigMap/observed-agent-949808e8
      ConfigMap/observed-auth-41ac2418
      ConfigMap/observed-config-5dd88cff
      ConfigMap/observed-gateway-c0695d26
      ConfigMap/observed-internal-auth-41ac2418
      ConfigMap/observed-proxy-62dee08c
      ConfigMap/observed-verify-9d226176
      ConfigMap/observed-verify-46b93213
      Job.batch/observed-auth-c74e8d06
      Job.batch/observed-internal-auth-030577af
      Job.batch/observed-verify-5bf802ef
    cdk8s-redis-sentinel/library-version: 0.1.0
    cdk8s-redis-sentinel/objects: |
      ServiceAccount/observed-servers
      ServiceAccount/observed-auth
      Role.rbac.authorization.k8s.io/observed-auth
      RoleBinding.rbac.authorization.k8s.io/observed-auth
      ConfigMap/observed-acl-users
      ServiceAccount/observed-internal-auth
      Role.rbac.authorization.k8s.io/observed-internal-auth
      RoleBinding.rbac.authorization.k8s.io/observed-internal-auth
      Service/observed-0
      Service/observed-1
      Service/observed-2
      Service/observed-headless
      Service/observed-sentinel
      ConfigMap/observed-client
      Service/observed-master
      Service/observed-read
      StatefulSet.apps/observed
      PodDisruptionBudget.policy/observed-servers
      Deployment.apps/observed-proxy
      PodDisruptionBudget.policy/observed-proxy
      NetworkPolicy.networking.k8s.io/observed-servers
      NetworkPolicy.networking.k8s.io/observed-proxy
      NetworkPolicy.networking.k8s.io/observed-internal-auth
      PodMonitor.monitoring.coreos.com/observed-metrics
      PodMonitor.monitoring.coreos.com/observed-proxy-metrics
      PrometheusRule.monitoring.coreos.com/observed-alerts
      ConfigMap/observed-dashboard
      NetworkPolicy.networking.k8s.io/observed-verify
    cdk8s-redis-sentinel/summary: |-
      {
        "version": 1,
        "topology": {
          "name": "observed",
          "clusterDomain": "cluster.local",
          "labels": {},
          "annotations": {},
          "profile": "durable",
          "servers": 3,
          "quorum": 2,
          "spread": {
            "nodes": "required",
            "zones": "preferred"
          },
          "persistence": {
            "appendOnly": {
              "fsync": "always"
            }
          },
          "writeSafety": {
            "minReplicasToWrite": 1,
            "maxLag": "2000ms"
          },
          "failover": {
            "downAfter": "3000ms",
            "failoverTimeout": "10000ms",
            "tiltPeriod": "5000ms",
            "detectNodeLoss": true,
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
          "topology": "observed",
          "masterName": "mymaster",
          "sentinels": [
            "observed-0:26379",
            "observed-1:26379",
            "observed-2:26379"
          ],
          "sentinelService": "observed-sentinel:26379",
          "master": "observed-master:6379",
          "read": "observed-read:6379",
          "ports": [
            6379,
            26379,
            6381
          ],
          "labels": {
            "cdk8s-redis-sentinel/client-observed": "true"
          },
          "password": {
            "name": "observed-auth",
            "key": "password"
          },
          "sentinelPassword": {
            "name": "observed-auth",
            "key": "password"
          }
        },
        "warnings": []
      }
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed
spec:
  minReadySeconds: 15
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  serviceName: observed-headless
  template:
    metadata:
      annotations:
        cdk8s-redis-sentinel/revision: observed-5eea751b
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: observed
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: observed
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
                  app.kubernetes.io/instance: observed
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
              value: valkey
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/valkey/valkey:8.1
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - /etc/redis-sentinel/config/switchover.sh
          name: redis
          ports:
            - containerPort: 6380
              name: server
            - containerPort: 8379
              name: agent
            - containerPort: 8380
              name: role
            - containerPort: 8381
              name: peer
            - containerPort: 8385
              name: gateway
            - containerPort: 6379
              name: redis
            - containerPort: 6381
              name: read
            - containerPort: 26379
              name: front
            - containerPort: 26380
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
              memory: 512Mi
            requests:
              cpu: 100m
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
        - command:
            - /redis_exporter
            - -redis.addr=redis://127.0.0.1:6380
            - -redis.password-file=/run/redis-sentinel-exporter/passwords.json
            - -redis.user=exporter
            - -config-command=-
            - -web.listen-address=:9121
            - -connection-timeout=5s
            - -disable-exporting-key-values
          env:
            - name: REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS
              value: "true"
          image: docker.io/oliver006/redis_exporter:v1.99.0
          name: exporter
          ports:
            - containerPort: 9121
              name: exporter
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 10m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /run/redis-sentinel-exporter
              name: exporter
              readOnly: true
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
              value: observed
            - name: MASTER_NAME
              value: mymaster
            - name: ENGINE
              value: valkey
            - name: PROTOCOL
              value: "2"
            - name: PARTS
              value: server sentinel
            - name: REDIS_PORT
              value: "6379"
            - name: SENTINEL_PORT
              value: "26380"
            - name: AGENT_PORT
              value: "8379"
            - name: ROLE_PORT
              value: "8380"
            - name: PEER_PORT
              value: "8381"
            - name: GATEWAY_PORT
              value: "8385"
            - name: BIND
              value: "* -::*"
            - name: LOCAL
              value: 127.0.0.1
            - name: SERVERS
              value: observed-0.$(NAMESPACE).svc.cluster.local. observed-1.$(NAMESPACE).svc.cluster.local. observed-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: observed-0.$(NAMESPACE).svc.cluster.local. observed-1.$(NAMESPACE).svc.cluster.local. observed-2.$(NAMESPACE).svc.cluster.local.
            - name: QUORUM
              value: "2"
            - name: DOWN_AFTER_MS
              value: "3000"
            - name: FAILOVER_TIMEOUT_MS
              value: "10000"
            - name: WHEN_EMPTY
              value: stay-down
            - name: WHEN_EMPTY_AFTER
              value: "30"
            - name: WHEN_ABANDONED_AFTER
              value: "120"
            - name: MIN_REPLICAS
              value: "1"
            - name: MAX_LAG
              value: "2"
            - name: HOLDS_REPLIES
              value: "yes"
            - name: SYNCS_WRITES
              value: "yes"
            - name: DETECT_NODE_LOSS
              value: "yes"
            - name: SWITCH_OVER_ON_SLOW_DISK
              value: "yes"
            - name: GRACE
              value: "60"
            - name: SENTINEL_DEBUG
              value: TILT-PERIOD 5000 ELECTION-TIMEOUT 1000 INFO-PERIOD 1000 ASK-PERIOD 500 PING-PERIOD 500
            - name: PERSISTENT
              value: "yes"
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
            - name: EXPORTER_PASSWORDS
              value: /run/redis-sentinel-exporter/passwords.json
            - name: EXPORTER_PORT
              value: "9121"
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
            - mountPath: /run/redis-sentinel-exporter
              name: exporter
        - command:
            - node
            - --max-old-space-size=320
            - --max-semi-space-size=4
            - --v8-pool-size=1
            - /etc/redis-sentinel/config/gateway.cjs
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: BIND
              value: "*"
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: HOLDS_REPLIES
              value: "yes"
            - name: ENGINE
              value: valkey
            - name: DATA_DIR
              value: /data
            - name: RELAY_BUFFER_BYTES
              value: "25165824"
            - name: RELAY_CONNECTIONS
              value: "9462"
            - name: SERVERS
              value: observed-0.$(NAMESPACE).svc.cluster.local. observed-1.$(NAMESPACE).svc.cluster.local. observed-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: observed-0.$(NAMESPACE).svc.cluster.local. observed-1.$(NAMESPACE).svc.cluster.local. observed-2.$(NAMESPACE).svc.cluster.local.
            - name: FRONT_CONNECTIONS
              value: "4687"
          image: docker.io/library/node:26.15.1-slim
          livenessProbe:
            failureThreshold: 4
            httpGet:
              path: /livez
              port: 8385
            initialDelaySeconds: 30
            periodSeconds: 3
            terminationGracePeriodSeconds: 1
            timeoutSeconds: 3
          name: gateway
          resources:
            limits:
              memory: 384Mi
            requests:
              cpu: 100m
              memory: 96Mi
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
            - mountPath: /run/redis-sentinel
              name: run
              readOnly: true
            - mountPath: /data
              name: data
              readOnly: true
        - command:
            - /bin/sh
            - /etc/redis-sentinel/config/launch.sh
            - sentinel
          env:
            - name: ENGINE
              value: valkey
            - name: RUN_DIR
              value: /run/redis-sentinel
            - name: DATA_DIR
              value: /data
            - name: GRACE
              value: "60"
          image: docker.io/valkey/valkey:8.1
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
      serviceAccountName: observed-servers
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: observed-config-5dd88cff
              - configMap:
                  name: observed-agent-5f1fc016
              - configMap:
                  name: observed-agent-29592c69
              - configMap:
                  name: observed-agent-949808e8
              - configMap:
                  name: observed-gateway-c0695d26
        - name: internal-auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: observed-internal-auth
        - name: auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: observed-auth
        - name: acl
          projected:
            defaultMode: 288
            sources:
              - configMap:
                  items:
                    - key: users.json
                      path: "@users.json"
                  name: observed-acl-users
              - secret:
                  name: observed-auth
                  optional: true
        - name: users
          projected:
            defaultMode: 288
            sources:
              - secret:
                  items:
                    - key: verification
                      path: verification
                  name: observed-internal-auth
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
            medium: Memory
            sizeLimit: 1Mi
          name: exporter
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        labels:
          app.kubernetes.io/component: server
          app.kubernetes.io/instance: observed
          app.kubernetes.io/name: redis-sentinel
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 8Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-servers
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  unhealthyPodEvictionPolicy: AlwaysAllow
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
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-proxy-62dee08c
data:
  drain.sh: |
    #!/bin/sh
    # drain.sh STAY LEAVE: the preStop hook of a proxy. The proxy accepts new connections for another STAY seconds, while
    # the nodes remove its endpoint. It then serves only open connections. HAProxy exits when the last connection closes,
    # which also ends this hook. Otherwise, the hook returns after LEAVE more seconds and Kubernetes stops the container.
    set -eu

    sleep "$1"
    # HAProxy is the container's first process. SIGUSR1 is its soft stop.
    kill -USR1 1
    sleep "$2"
  follow.lua: |
    -- follow.lua: routes connections by the roles that the agents report. The shared proxies and the sidecar both load it.
    --
    -- Each agent reports its server's role (`master`, `replica`, `receiving`, `none`, `unsure`) on connect, on every change,
    -- and every few seconds. The server that most recently became `master` gets the traffic. Connections to the previous
    -- master are closed immediately, so that clients reconnect instead of waiting for a dead node.

    -- The port on which each agent reports its server's role.
    local ROLE_PORT = 8380
    -- The connect timeout for an agent, in seconds. It is short, so that a replaced pod is found before it can be master.
    local CONNECT_TIMEOUT_S = 1
    -- The read timeout for an agent, in seconds: slightly more than twice the interval of its reports.
    local READ_TIMEOUT_S = 11
    -- The delay before reconnecting to an agent, in milliseconds.
    local RECONNECT_DELAY_MS = 500
    -- How long a new connection waits if there is no master, in milliseconds.
    local SERVER_WAIT_MS = 1000
    -- The bytes that are sent to an agent after connecting. A service mesh forwards nothing until the client has sent
    -- enough bytes to rule out TLS and HTTP.
    local GREETING = string.rep("\n", 8)

    -- Two tables by server name. `roles` has the last role other than `unsure`. `reports` has the last report, or nil while
    -- the agent is unreachable.
    local roles, reports = {}, {}
    local master

    local function is_replica(name)
      return roles[name] == "replica" and reports[name] ~= nil
    end

    local function has_replica()
      for name in pairs(roles) do
        if is_replica(name) then return true end
      end
      return false
    end

    -- The condition under which each backend enables a server. A configuration may omit any backend except `master`.
    local CONDITIONS = {
      -- A master keeps its traffic while its agent is unreachable, for example in a crash loop.
      master = function(name) return name == master end,
      read = function(name) return is_replica(name) or name == master and not has_replica() end,
      -- These two backends serve no clients. An alert and the startup probe count their servers.
      reported = function(name) return reports[name] == "master" end,
      -- A standby site that is in sync reports `replica`.
      receiving = function(name) return reports[name] == "receiving" or reports[name] == "replica" end,
    }

    -- The enabled servers of each backend. HAProxy logs every update, so only changes are applied.
    local enabled = {}
    for backend in pairs(CONDITIONS) do enabled[backend] = {} end

    local function update_backends()
      -- Enable servers before disabling others, so that a disconnected client finds a server when it reconnects.
      for _, wanted in ipairs({ true, false }) do
        for backend, condition in pairs(CONDITIONS) do
          for name, server in pairs(core.backends[backend] and core.backends[backend].servers or {}) do
            if condition(name) == wanted and (enabled[backend][name] or false) ~= wanted then
              enabled[backend][name] = wanted or nil
              if wanted then server:set_ready() else server:set_maint() end
            end
          end
        end
      end
    end

    local function record(name, report)
      local previous = reports[name]
      reports[name] = report
      if report == "unsure" then
        -- Two `unsure` reports in a row mean that the replica hangs, or has had no master for longer than a failover
        -- takes.
        if previous == "unsure" and roles[name] == "replica" then roles[name] = "none" end
        return
      end
      -- A repeated `master` report may come from an isolated old master. It replaces the current master only if that
      -- server's agent no longer confirms the role.
      if report == "master" and (roles[name] ~= "master" or reports[master] ~= "master") then master = name end
      roles[name] = report
      if report ~= "master" and name == master then
        master = nil
        for other, role in pairs(roles) do
          if role == "master" and reports[other] then master = other end
        end
      end
    end

    -- Whether the last client has left during a graceful stop. HAProxy exits only after the agents' connections close too.
    local function is_drained()
      local info = core.get_info()
      return info.Stopping == 1 and info.CurrConns == 0
    end

    local function read_reports(name, server)
      -- Strip the port, which follows the last colon. An IPv6 address contains colons too.
      local host = string.match(server:get_addr() or "", "^(.+):%d+$")
      if not host then return end
      local agent = core.tcp()
      agent:settimeout(CONNECT_TIMEOUT_S)
      if agent:connect(host, ROLE_PORT) then
        agent:settimeout(READ_TIMEOUT_S)
        agent:send(GREETING)
        while not is_drained() do
          local report = agent:receive("*l")
          if not report then break end
          record(name, report)
          update_backends()
          -- HAProxy times out a connection on which one side never sends anything.
          agent:send("\n")
        end
      end
      agent:close()
    end

    core.register_task(function()
      for name, server in pairs(core.backends.master.servers) do
        core.register_task(function()
          while not is_drained() do
            read_reports(name, server)
            reports[name] = nil
            update_backends()
            core.msleep(RECONNECT_DELAY_MS)
          end
        end)
      end
    end)

    -- Hold new connections until a server is available, because a refused client backs off for longer each time.
    core.register_action("await", { "tcp-req" }, function(_, backend)
      local waited = 0
      while not next(enabled[backend]) and waited < SERVER_WAIT_MS do
        core.msleep(10)
        waited = waited + 10
      end
    end, 1)
  haproxy.cfg: |
    global
      nbthread 2
      maxconn 2489
      hard-stop-after 50s
      default-path config
      lua-load follow.lua

    defaults
      mode tcp
      timeout client 24d
      timeout server 24d
      option clitcpka
      clitcpka-idle 60s
      clitcpka-intvl 10s
      clitcpka-cnt 3
      option srvtcpka
      srvtcpka-idle 60s
      srvtcpka-intvl 10s
      srvtcpka-cnt 3
      timeout connect 200ms
      retries 4
      option redispatch 1

    resolvers cluster
      parse-resolv-conf
      hold valid 30s
      hold nx 24d
      hold timeout 24d
      hold refused 24d
      hold other 24d

    frontend to-master
      bind "${POD_IP}:8402"
      bind "${LOCAL}:8402"
      maxconn 1228
      tcp-request inspect-delay 2s
      tcp-request content lua.await master if { nbsrv(master) eq 0 }
      default_backend master

    frontend to-read
      bind "${POD_IP}:8403"
      bind "${LOCAL}:8403"
      maxconn 1228
      tcp-request inspect-delay 2s
      tcp-request content lua.await read if { nbsrv(read) eq 0 }
      default_backend read

    backend master
      default-server disabled on-marked-down shutdown-sessions resolvers cluster resolve-prefer ipv4 resolve-opts allow-dup-ip
      server observed-0 "${SERVER_0}:6379" init-addr none
      server observed-1 "${SERVER_1}:6379" init-addr none
      server observed-2 "${SERVER_2}:6379" init-addr none

    backend read
      balance leastconn
      default-server disabled on-marked-down shutdown-sessions resolvers cluster resolve-prefer ipv4 resolve-opts allow-dup-ip
      server observed-0 "${SERVER_0}:6381" init-addr none
      server observed-1 "${SERVER_1}:6381" init-addr none
      server observed-2 "${SERVER_2}:6381" init-addr none

    backend reported
      default-server disabled on-marked-down shutdown-sessions resolvers cluster resolve-prefer ipv4 resolve-opts allow-dup-ip
      server observed-0 "${SERVER_0}:6379" init-addr none
      server observed-1 "${SERVER_1}:6379" init-addr none
      server observed-2 "${SERVER_2}:6379" init-addr none

    frontend status
      mode http
      bind "${POD_IP}:8404"
      bind "${LOCAL}:8404"
      maxconn 32
      timeout client 10s
      http-request use-service prometheus-exporter if { path /metrics }
      http-request return status 503 content-type text/plain string "no server is available" if { path /startedz } { nbsrv(read) lt 1 }
      http-request return status 200 content-type text/plain string ok if { path /livez /startedz }
      http-request return status 404 content-type text/plain string "not found; use /livez, /startedz or /metrics"
immutable: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-proxy
spec:
  minReadySeconds: 5
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: proxy
        app.kubernetes.io/instance: observed
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: observed
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: proxy
                    app.kubernetes.io/instance: observed
                    app.kubernetes.io/name: redis-sentinel
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - command:
            - haproxy
            - -db
            - -f
            - /etc/redis-sentinel/proxy/haproxy.cfg
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: LOCAL
              value: 127.0.0.1
            - name: SERVER_0
              value: observed-0.$(NAMESPACE).svc.cluster.local.
            - name: SERVER_1
              value: observed-1.$(NAMESPACE).svc.cluster.local.
            - name: SERVER_2
              value: observed-2.$(NAMESPACE).svc.cluster.local.
          image: docker.io/library/haproxy:3.2.26
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - /etc/redis-sentinel/proxy/drain.sh
                  - "5"
                  - "52"
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: status
            periodSeconds: 10
            timeoutSeconds: 5
          name: haproxy
          ports:
            - containerPort: 8402
              name: master
            - containerPort: 8403
              name: read
            - containerPort: 8404
              name: status
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /livez
              port: status
            periodSeconds: 5
            timeoutSeconds: 5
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
          startupProbe:
            failureThreshold: 3600
            httpGet:
              path: /startedz
              port: status
            periodSeconds: 1
            timeoutSeconds: 1
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /etc/redis-sentinel/proxy
              name: config
              readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 99
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 99
        runAsNonRoot: true
        runAsUser: 99
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: observed-servers
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            name: observed-proxy-62dee08c
          name: config
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-proxy
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-servers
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
    - ports:
        - port: 8402
          protocol: TCP
        - port: 8403
          protocol: TCP
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: observed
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - proxy
            matchLabels:
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - shop
          podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
      ports:
        - port: 6379
          protocol: TCP
        - port: 6381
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - shop
          podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
      ports:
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 6380
          protocol: TCP
        - port: 26380
          protocol: TCP
        - port: 8381
          protocol: TCP
    - from:
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - monitoring
      ports:
        - port: 8385
          protocol: TCP
        - port: 9121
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - verification
            matchLabels:
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - monitoring
      ports:
        - port: 8379
          protocol: TCP
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - proxy
            matchLabels:
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - shop
          podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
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
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-proxy
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 8380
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
              app.kubernetes.io/instance: observed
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - shop
          podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-observed: "true"
      ports:
        - port: 8402
          protocol: TCP
        - port: 8403
          protocol: TCP
    - from:
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  - monitoring
      ports:
        - port: 8404
          protocol: TCP
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - proxy
    matchLabels:
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-internal-auth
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
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-metrics
spec:
  podMetricsEndpoints:
    - interval: 30s
      path: /metrics
      port: agent
      relabelings:
        - action: replace
          replacement: observed
          targetLabel: topology
        - action: replace
          replacement: agent
          targetLabel: endpoint
    - interval: 30s
      path: /metrics
      port: exporter
      relabelings:
        - action: replace
          replacement: observed
          targetLabel: topology
        - action: replace
          replacement: redis
          targetLabel: endpoint
    - interval: 30s
      path: /metrics
      port: gateway
      relabelings:
        - action: replace
          replacement: observed
          targetLabel: topology
        - action: replace
          replacement: gateway
          targetLabel: endpoint
    - interval: 30s
      params:
        target:
          - redis://127.0.0.1:26380
      path: /scrape
      port: exporter
      relabelings:
        - action: replace
          replacement: observed
          targetLabel: topology
        - action: replace
          replacement: sentinel
          targetLabel: endpoint
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-proxy-metrics
spec:
  podMetricsEndpoints:
    - interval: 30s
      path: /metrics
      port: status
      relabelings:
        - action: replace
          replacement: observed
          targetLabel: topology
        - action: replace
          replacement: haproxy
          targetLabel: endpoint
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-alerts
spec:
  groups:
    - name: redis-sentinel.observed.agents
      rules:
        - alert: RedisSentinelNoMaster
          annotations:
            description: No server has the master role, so all writes fail. The agents log what they are waiting for.
            runbook: |-
              The topology has no master, so all writes fail.

              1. Run `cdkrs status observed`. Usually, a majority of the servers or Sentinels is down. Repair their nodes.
                 `durable` also needs a majority of the agents to reach each other on port 8381. A first start with volumes needs all pods.
              2. If the agents are waiting for your decision, see Manual promotion.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} has no master
          expr: (sum by (namespace, topology) (max by (namespace, topology, pod) (redis_sentinel_agent_server_role{topology="observed", role="master"})) == 0) unless on (namespace, topology) (max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="receiving"}) == 1 unless max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="active"}) == 1)
          for: 2m
          labels:
            severity: critical
        - alert: RedisSentinelSeveralMasters
          annotations:
            description: More than one server has the master role (split brain). The Sentinels report only one of them. Writes to any other master are lost when it becomes a replica.
            runbook: |-
              More than one server is a master. The extra master is isolated or has no running agent, and loses its writes when it
              rejoins.

              1. Run `cdkrs status observed` to see which master the Sentinels report.
              2. Check the other master's network and agent log.
              3. If you do not need its recent writes, delete its pod. It returns as a replica.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} has {{ $value }} masters
          expr: sum by (namespace, topology) (max by (namespace, topology, pod) (redis_sentinel_agent_server_role{topology="observed", role="master"})) > 1
          for: 2m
          labels:
            severity: critical
        - alert: RedisSentinelFailedOver
          annotations:
            description: A replica was promoted because the master crashed, hung or was isolated. The failover is complete, but you should find its cause. Switchovers and rolling updates do not trigger this alert.
            runbook: |-
              An unplanned failover happened in the last 15 minutes. Find its cause:

              ```sh
              kubectl logs -l 'cdk8s-redis-sentinel/topology=observed,app.kubernetes.io/component in (server,sentinel)' -c agent --prefix --tail=-1 | grep -E 'failover-completed|promotion-announced|server-killed'
              kubectl describe pod observed-0
              ```

              - `reason=server-exited`: the master crashed. Check the pod for `OOMKilled`.
              - `reason=no-progress`: the master was running, but its replicas received too little. Check its network.
              - `reason=master-down` or `promotion-announced`: the master hung, or its pod or node was lost or isolated.
              - `server-killed`: a server hung for a minute, or a script did not end.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} has failed over
          expr: sum by (namespace, topology) (increase(redis_sentinel_agent_failovers_total{topology="observed"}[15m])) > 0
          labels:
            severity: info
        - alert: RedisSentinelVolumeNotWritable
          annotations:
            description: "A volume or its files belong to another user, usually because the storage ignores fsGroup. The pod's server and Sentinel do not start. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='VolumeNotWritable'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The pod's user may not use its volume, so the pod waits. Usually the storage ignores `fsGroup`, as `hostPath` volumes and many NFS exports do.

              1. Run `cdkrs status observed`. It shows the path, its owner, and the pod's user, such as `999:999`.
              2. Find the volume's folder with `kubectl describe pv`.
              3. On the volume's node or file server, run `chown -R 999:999 FOLDER`. The pod then starts without a restart.

              If the files belong to another unprivileged user, you can instead set `pod.securityContext.runAsUser` and `fsGroup` to that user.
              If the topology has no data yet, you can delete it with its PVCs, and deploy it with another `persistence.storageClass`. See also minikube.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has no permission to use its volume
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="VolumeNotWritable"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelVolumeTooNew
          annotations:
            description: "A newer release has written the volume, in a format that the running release cannot read. The pod's server and Sentinel do not start. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='VolumeTooNew'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A newer release of cdk8s-redis-sentinel has written the volume, in a format that the running release cannot read. That happens after a rollback.
              The pod waits, and changes no file.

              1. Install the newer release again, then synthesize and apply the manifests.
              2. Delete the waiting pods with the commands that `cdkrs status observed` prints, because a rolling update waits for them to become ready.

              To stay with the older release, restore a backup into a second topology.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a volume that a newer release has written
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="VolumeTooNew"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelVolumeShared
          annotations:
            description: "The volumes of two pods are the same folder. The pod that comes second does not start. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='VolumeShared'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The volumes of two running pods are the same folder. That happens with hand-written PersistentVolumes, or a provisioner whose path pattern lacks the PVC's
              name or namespace. The pod that came second does not start.

              1. Correct the StorageClass, or create PersistentVolumes with one folder each.
              2. Set `persistentVolumeReclaimPolicy: Retain` on every affected PersistentVolume. **Otherwise, the next step can delete the shared folder.**
              3. Replace the volume of each pod that has the condition, as in A lost volume.

              If both pods run their servers, each agent has missed the other's start, and the files may be damaged. Take a backup, and replace both volumes, one at a time.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} shares its volume with another pod
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="VolumeShared"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelLauncherUnreachable
          annotations:
            description: "The container runtime does not share named pipes between a pod's containers. The pod's server and Sentinel do not start. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='LauncherUnreachable'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The agent starts the server and the Sentinel through named pipes in the volume `run`, but the container runtime does not share those between containers.
              Follow the notes on gVisor, or remove `pod.runtimeClassName`. Then delete the pods, because a rolling update waits for them to become ready.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a container runtime that does not share named pipes
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="LauncherUnreachable"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelHelloIgnored
          annotations:
            description: "A Sentinel does not accept the hello messages with which the agents announce a new master. After a failover, clients may not find that master. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='HelloIgnored'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The agents announce each new master to the Sentinels with hello messages, and this pod's Sentinel does not accept them. Writes work now. After
              a failover or a switchover, that Sentinel may keep reporting the old master.

              1. If the message shows `NOPERM`, a client has changed the Sentinel's ACL user `agent`. Delete the pod to restore that user.
              2. Otherwise, set `engine` to a tested version of the same release line, and apply the manifests. Check its vulnerabilities with `cdkrs validate`.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a Sentinel that does not accept the agent's hello messages
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="HelloIgnored"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelVolumeFull
          annotations:
            description: "The volume of a server is full. The server rejects writes with MISCONF, or exits. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='VolumeFull'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: A volume is full, so its server rejects writes with `MISCONF`, or exits. Resize the volume, and the server recovers automatically.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a full volume
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="VolumeFull"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelDiskFailed
          annotations:
            description: "The volume of a server returns errors, or completes no writes. That server cannot take part in an election. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='DiskFailed'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              Writes to a pod's volume fail, or do not complete. If the server was the master, another server normally replaces it.

              1. Run `cdkrs status observed`, and check that another pod is the master. If several pods have this condition, repair the storage system and delete nothing.
              2. Look for volume errors with `kubectl describe pod observed-1`, and in the node's kernel log.
              3. Mount the volume again with `kubectl delete pod observed-1`.
              4. If the condition returns, follow A lost volume.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a failed volume
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="DiskFailed"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelResidentMemoryHigh
          annotations:
            description: "The resident memory of a server exceeds both 80 % of its container's limit and the size of a full server, or the agent has lowered maxmemory to offset fragmentation. A fork may get the server OOM-killed. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ResidentMemoryHigh'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A server's resident memory is near its container's limit, so a fork or a lagging replica may get it OOM-killed. The usual cause is
              fragmentation. If the reason is `MaxmemoryLowered`, the master evicts keys earlier than usual.

              1. Run `cdkrs cli observed -- CONFIG GET activedefrag`. If the reply is `no`, remove the reason.
              2. Leave more room above `maxmemory`. Raising only `memory` does not help a full server, because the default `maxmemory` grows with it.
                 Set `maxmemory` to the value that it has now, and raise `memory`.
                 A cache with at least 256Mi can set `maxmemory: 45%` instead, and then holds fewer keys.
              3. To remove the fragmentation immediately, delete the pods one at a time, replicas first.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a server whose resident memory is near its limit
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ResidentMemoryHigh"}) == 1
          for: 2m
          labels:
            severity: warning
        - alert: RedisSentinelMemoryFull
          annotations:
            description: "The master has reached maxmemory, and rejects writes with OOM. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='MemoryFull'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The master has reached `maxmemory`, and rejects writes with `OOM`. Reads and deletions still work.

              1. Add memory. A full job queue cannot drain by itself, because taking a job is a write.
              2. Run `cdkrs diagnose observed` to see which keys use the memory. Delete keys with `UNLINK`, or allow eviction with `maxmemoryPolicy`, only if you can afford to lose them.

              If the servers cannot defragment, values of another size cannot reuse the memory of deleted keys, and can get all servers OOM-killed, so prefer more memory.

              If the reason is `SubscribeRefused`, the server also rejects `SUBSCRIBE`, as Redis 8.8 does. Restarted Sentinels then cannot discover each
              other, and some clients find no master. In that case, delete keys with `cdkrs cli observed`.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} rejects writes, because its memory is full
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="MemoryFull"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelClientLimitReached
          annotations:
            description: "A server has reached maxclients. New clients, replicas and Sentinels cannot connect. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ClientLimitReached'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A server has reached `maxclients`, so new clients, replicas and Sentinels cannot connect. Open connections keep working.

              1. Run `cdkrs diagnose observed`. It names the pod with the most connections to the master.
              2. Restart that application, and fix its connection leak or shrink its pool.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} rejects new connections, because it has reached maxclients
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ClientLimitReached"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelAppendOnlyFails
          annotations:
            description: "A server cannot write or rewrite its append-only file (AOF). If writing fails, a master rejects writes with MISCONF. If rewriting fails, the file keeps growing. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='AppendOnlyFails'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A server cannot write or rewrite its append-only file. If appending fails on the master, clients get `MISCONF` errors.
              Check the `redis` container's log for a full volume, a disk error or a failed fork.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} cannot write or rewrite its append-only file
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="AppendOnlyFails"}) == 1
          for: 2m
          labels:
            severity: critical
        - alert: RedisSentinelWritesRefused
          annotations:
            description: "The master refuses writes, for example because too few replicas are in sync, its disk fails, or a script or CLIENT PAUSE blocks it. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='WritesRefused'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The master refuses writes. The alert and `cdkrs status observed` give the reason:

              - `NOREPLICAS`: too few replicas are in sync. If replicas are down, see RedisSentinelServerDown and
                A lost node. Otherwise check their disks, CPU and network.
              - `MISCONF`: the master cannot write to its volume. See RedisSentinelAppendOnlyFails.
              - `BUSY` or `NoReply`: a script, a slow command or `CLIENT PAUSE` blocks the master. Run `cdkrs diagnose observed`.
              - `GatewayDown`: see RedisSentinelGatewayDown.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a master that refuses writes
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="WritesRefused"}) == 1
          for: 2m
          labels:
            severity: critical
        - alert: RedisSentinelReplicaLagging
          annotations:
            description: "A connected replica lacks writes that are older than maxLag. The topology tolerates fewer failures until that replica has caught up. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ReplicaLagging'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A connected replica lacks writes that are older than `maxLag`. `cdkrs status` names the replica.
              Check that replica's node for packet loss, a slow disk or CPU throttling. If all replicas lag, `durable` slows its writers, and
              in the other profiles a failover loses the writes that they lack. If the master's node has a slow link, reduce the writes until a replica is in sync, and run `cdkrs switchover observed`.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a master with a replica that lags
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ReplicaLagging"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelCommandRejected
          annotations:
            description: "A command from the master failed on this replica, so its data may differ from the master's. Once the command is no longer sent, the agents repair one replica at a time. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='CommandRejected'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A replicated command failed on a replica, which skipped it. `cdkrs status` names the command. If it failed on the master too, as `BF.ADD` does on a full filter,
              the data is the same. Otherwise, the engine did not replicate an earlier change, such as a key that `BITFIELD … OVERFLOW FAIL` created.
              Only the master then has that key, so a switchover to such a replica is refused, and a stopping master first repairs one replica.

              1. Find the error with `kubectl logs POD -c redis | grep CRITICAL`, and change the application.
              2. Wait for the repair. After a minute without such a command, the replicas get a full sync, at least five minutes apart.
              3. To repair sooner, delete the pod of one replica, and wait until it is in sync before you delete the next.

              If such a replica becomes master before its repair, the other servers are repaired to match it. The agent misses a rejection if `CONFIG RESETSTAT`, a crash or the pod's stop follows within a second.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a replica that has skipped a replicated command
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="CommandRejected"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelAgentsUnreachable
          annotations:
            description: "A replica is connected to the master, but its agent is not connected to the master's agent. No switchover to that replica is possible. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='AgentsUnreachable'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A replica is connected to the master, but their agents are not connected, so no switchover to that replica is possible.
              `cdkrs status` names the replica. Check that its `agent` container is running. Then check that your NetworkPolicies, firewalls and
              service mesh allow TCP port 8381 between the pods.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a master whose agent cannot reach a replica's agent
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="AgentsUnreachable"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelFailoverImpossible
          annotations:
            description: "Too few replicas, Sentinels or agents are reachable for a failover. If the master's pod is lost now, writes stop until it returns. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='FailoverImpossible'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The master works, but the other pods could not replace it. Do not restart the master. With three servers, this is normal while one pod is being replaced.

              - `NoReplica`: no replica with a working disk is connected. See RedisSentinelReplicaOutOfSync and
                RedisSentinelDiskFailed.
              - `TooFewSentinels`: too few Sentinels outside the master's pod reply. Start the missing pods.
              - `TooFewAgents`: `durable` also needs a majority of the agents, with working disks. Start the missing pods, and allow TCP port 8381 between all pods.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a master that no other server could replace
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="FailoverImpossible"}) == 1
          for: 15m
          labels:
            severity: critical
        - alert: RedisSentinelUserChanged
          annotations:
            description: "A client has deleted, disabled or changed an application's ACL user on one server. That application may get WRONGPASS or NOPERM. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='UserChanged'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              An administrator has changed or deleted an application's user on one server. `cdkrs status observed` shows the user and the pod.
              To keep the change, make it in `auth.users`. To undo it, delete the pod.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has an ACL user that differs from the topology's
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="UserChanged"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelClientsDisconnected
          annotations:
            description: "A server reached one of its limits, and disconnected clients or rejected new connections. To the clients this looks like a network failure, and it is likely to happen again. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ClientsDisconnected'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A server disconnected or rejected clients in the last 15 minutes, because it reached a limit. The alert names the
              limit. Fix the client, or raise `memory` to get higher limits.

              - `client-output-buffer-limit`: a reply was too large, or a client read too slowly. Use `SCAN`, `HSCAN` and shorter pipelines.
              - `maxmemory-clients`: the clients together used too much memory. Check `tot-mem` in `CLIENT LIST`.
              - `maxclients`: too many connections were open. Shrink your connection pools.
              - `gateway-limit`: too many clients were connected to the gateway, whose log names the limit. Shrink your pools, or raise its memory.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has disconnected or rejected clients
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ClientsDisconnected"}) == 1
          labels:
            severity: warning
        - alert: RedisSentinelMemoryLimitLowered
          annotations:
            description: "The memory limit of a server was lowered, usually by a vertical pod autoscaler. The server is still configured for the original limit, so it is OOM-killed when it grows past the new one. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='MemoryLimitLowered'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              This server's memory limit was lowered. The server may now be OOM-killed.

              1. Run `kubectl get verticalpodautoscalers`, and restrict the autoscaler to CPU.
              2. Delete the affected pods one at a time, replicas first, to restore the limit.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a server with a lower memory limit than it was configured for
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="MemoryLimitLowered"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelSettingNotRestored
          annotations:
            description: "A setting that a guarantee depends on was changed, and the agent has not restored it. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='SettingNotRestored'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A guarded setting differs from the topology, so the profile's guarantees do not hold. Usually, an operator
              has created the file `keep-settings` in the pod. Run `cdkrs status observed` to see the setting, and the command that removes the file.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} runs with a safety-related setting that differs from the topology's
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="SettingNotRestored"}) == 1
          for: 1m30s
          labels:
            severity: warning
        - alert: RedisSentinelClockSkew
          annotations:
            description: "The clock of a server differs from those of the others. After a promotion, keys expire too early if the clock of the new master is ahead, and too late if it is behind. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ClockSkew'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              This node's clock differs from the other nodes' by over a second. If its server becomes master, keys expire too early or
              too late.

              1. If the server is the master, run `cdkrs switchover observed`.
              2. On the pod's node, check time synchronization with `timedatectl` or `chronyc tracking`.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} runs on a node whose clock is off
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ClockSkew"}) == 1
          for: 10m
          labels:
            severity: warning
        - alert: RedisSentinelClockStepped
          annotations:
            description: "The clock of a node has jumped in the last 15 minutes. Keys on its server expire earlier or later by that amount. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ClockStepped'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A node's clock has jumped by a second or more, so keys on its server expire that much earlier or later.
              Configure the node's time service to step the clock only at boot, for example with `makestep 1 3` in chrony.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} runs on a node whose clock has stepped
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ClockStepped"}) == 1
          labels:
            severity: warning
        - alert: RedisSentinelSlowDisk
          annotations:
            description: "An fsync on the volume of a server takes 100 ms or more. That delays writes, replication and elections. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='SlowDisk'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              An fsync on a pod's volume takes 100 ms or more. A master switches over to a replica with a much faster disk, unless
              `failover.switchOverOnSlowDisk` is `false`.

              1. Check the volume's IOPS limit, throughput limit and burst credits, and whether other pods saturate the node's disks.
              2. Raise those limits, or change the StorageClass.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a slow disk
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="SlowDisk"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelMemoryNearLimit
          annotations:
            description: "A server uses more than 90 % of maxmemory, and has no keys that it may evict. At the limit it rejects writes with OOM. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='MemoryNearLimit'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A server uses over 90% of `maxmemory`. At 100%, writes fail. Raise `memory`, set TTLs, or
              allow eviction with `maxmemoryPolicy` if losing keys is acceptable.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} uses more than 90 % of maxmemory
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="MemoryNearLimit"}) == 1
          for: 10m
          labels:
            severity: warning
        - alert: RedisSentinelClientsNearLimit
          annotations:
            description: "A server uses more than 90 % of maxclients. At the limit it rejects new connections. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ClientsNearLimit'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: A server uses over 90% of `maxclients`. At 100%, it rejects new connections. Follow RedisSentinelClientLimitReached.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} uses more than 90 % of maxclients
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ClientsNearLimit"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelVolumeFilling
          annotations:
            description: "Less than 15 % of a server’s volume is free. With a full volume, the server rejects writes or exits. An AOF rewrite needs space for a second copy of the data. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='VolumeFilling'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A volume is more than 85% full. Resize it now.
              An AOF rewrite needs space for a second copy of the data.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has less than 15 % of its volume left
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="VolumeFilling"}) == 1
          for: 15m
          labels:
            severity: warning
        - alert: RedisSentinelOldDataKept
          annotations:
            description: "A restore, a follow, a repair, or a master that may lack some writes has left a copy of the previous data on a volume. The agent never deletes such a copy, because it may be the only one. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='OldDataKept'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              Nothing is failing. Before a server synced from a new master, the agent kept its old files, and they may hold writes that the master lacks.
              The alert also reports damaged files, and large dumps of `restore`, `follow` and `cutover --discard`. These copies stay until you delete them.

              1. List the copies with `cdkrs recover observed --check`.
              2. If you may need a copy, download it into an empty folder with `kubectl cp -c redis POD:/data/redis/NAME NAME`.
              3. In that folder, start a server of the same engine and version: `redis-server --port 6390 --save '' --appendonly yes --appenddirname NAME`.
                 For a dump, replace the last four words with `--dbfilename NAME`, and for a folder that contains `dump.rdb`, with `--dir NAME`.
              4. Check `redis-cli -p 6390 DBSIZE`, because a server with a misspelled name starts empty. Then copy the keys that you need, with `DUMP` and `RESTORE`.
              5. Delete the copy with `cdkrs recover observed --delete POD/NAME`.

              To replace **all** current data with a copy instead, run `cdkrs recover observed --restore POD/NAME`. The current data, with every write since the outage, becomes
              a kept copy, and writes stop while the server loads. Add `--check` to only count the keys.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} keeps copies of old data on its volume
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="OldDataKept"}) == 1
          for: 30m
          labels:
            severity: warning
        - alert: RedisSentinelHardLinksUnsupported
          annotations:
            description: "The volume of a server does not support hard links. Keeping old data then needs time and free space for a copy, and is not possible before every full sync. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='HardLinksUnsupported'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              The volume has no hard links, as on an SMB share. The topology works, but the agent must copy the files that it keeps.
              That delays a sync, needs free space, and misses a sync that the agent has not ordered. To get the full protection, migrate to a topology on block storage.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a volume without hard links
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="HardLinksUnsupported"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelDataFileIgnored
          annotations:
            description: "A dump or an append-only file was copied to the root of a volume. The servers do not load such files. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='DataFileIgnored'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              A data file, such as `dump.rdb`, is in `/data`. The servers do not load it.

              1. Upload a dump to a bucket, and restore it with `restore.from` and `restore.backup`.
                 Without a bucket, or for an append-only file, start a plain Redis with the file and migrate from it.
              2. Delete the file with `kubectl exec POD -c redis -- rm -r /data/NAME`.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a data file on its volume that the server does not load
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="DataFileIgnored"}) == 1
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelSettingChanged
          annotations:
            description: "A client changed a setting that a guarantee depends on. The agent restores such settings, and logs their names and values. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='SettingChanged'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              An administrator has changed a setting that the guarantees depend on. They may not hold until the agent restores it, within 10 seconds.
              `cdkrs status observed` shows the setting. To keep the change, make it in the topology.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} had a safety-related setting changed by a client
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="SettingChanged"}) == 1
          labels:
            severity: warning
        - alert: RedisSentinelConfigurationDrift
          annotations:
            description: "A client has added an ACL user or changed a setting on one server. Such changes are not replicated, so the next failover or restart loses them. Reason: {{ range query (printf \"redis_sentinel_agent_condition{namespace=%q, pod=%q, type='ConfigurationDrift'}\" $labels.namespace $labels.pod) }}{{ .Labels.reason }}{{ end }}"
            runbook: |-
              An administrator has added a user with `ACL SETUSER`, or has changed a setting with `CONFIG SET`. The change exists only on that server, until its next restart.

              1. Run `cdkrs status observed` to see each change.
              2. To keep the change, make it in the topology. To undo it, delete the pod.

              Users that Vault creates on demand cannot be kept. Give the application a fixed user instead.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has ACL users or settings that are not in the topology
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_condition{topology="observed", type="ConfigurationDrift"}) == 1
          for: 30m
          labels:
            severity: warning
        - alert: RedisSentinelReceiving
          annotations:
            description: The topology is the target of a restore or a migration, and accepts no writes yet. That is expected until the restore has finished or the migration is cut over.
            runbook: |-
              The topology has been importing data for 15 minutes. Meanwhile, it is read-only. That is normal
              during a large restore, or before a migration's cutover. Run `cdkrs status observed` to see the progress.

              If an in-place restore was interrupted, run the same `cdkrs restore` command again.

              If a topology with `persistence: none` loses all its pods, it waits for another import unless you have removed `migrateFrom` or
              `restore`. The mover starts that import by itself, but a restore Job runs only once. With `backup`, restore the newest backup.
              Otherwise, delete the finished restore Job, and apply the manifests again.

              If the migration's source or the backup is permanently lost, make the topology writable with its current data:

              1. Remove the mover's Deployment or the restore Job, and wait 30 seconds.
              2. Run `cdkrs recover observed --writable`.
                 If the import is unfinished, add `--incomplete` to accept partial data.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} is still receiving data, and is read-only
          expr: max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="receiving"}) == 1 unless max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="active"}) == 1
          for: 15m
          labels:
            severity: warning
        - alert: RedisSentinelLoadFailed
          annotations:
            description: A restore or a migration could not load all data. The topology stays read-only.
            runbook: |-
              A restore or a migration could not load all data, so the topology stays read-only. Run `cdkrs status observed` to see
              the reason and any affected key. For details, read the log of the restore Job or the mover.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} failed to load its data
          expr: max by (namespace, topology) (redis_sentinel_agent_load_failed{topology="observed"}) == 1
          for: 1m30s
          labels:
            severity: critical
        - alert: RedisSentinelServerDown
          annotations:
            description: The agent is running, but its server is not responding. The server may be failing to start, still loading data, or hung.
            runbook: |-
              A server has not responded for five minutes, although its agent is running. Check the agent's log:

              - `waiting`: see A pod is not ready.
              - `data-unreadable`: see A damaged data file.
              - `error`: see RedisSentinelVolumeFull or A server crashes at startup.
              - No new entries: the server may still be loading. Check the `redis` container's log.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a server that does not respond
          expr: max by (namespace, topology, pod) (redis_sentinel_agent_server_up{topology="observed"}) == 0
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelReplicaOutOfSync
          annotations:
            description: A replica has no link to its master, so it serves stale data or none, and confirms no writes. A full sync of a large dataset takes time. Check whether the sync keeps restarting.
            runbook: |-
              A replica has been disconnected from the master for five minutes, and confirms no writes. Check its `redis` container's
              log:

              - If a full sync is running, wait.
              - If full syncs repeat, writes are overflowing the replication buffer. Raise `memory`.
              - If the replica's volume is full or has failed, repair the volume.
              - For `WRONGPASS` or `NOAUTH`, see Rotate passwords. For a minute after a failed full sync, `WRONGPASS` is normal.
              - If it cannot connect, check the node's network and your other NetworkPolicies.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a replica without a link to its master
          expr: (max by (namespace, topology, pod) (redis_sentinel_agent_server_role{topology="observed", role="replica"}) == 1 unless max by (namespace, topology, pod) (redis_sentinel_agent_server_link_up{topology="observed"}) == 1) unless on (namespace, topology) (max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="receiving"}) == 1 unless max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="active"}) == 1)
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelBacklogTooSmall
          annotations:
            description: The replication backlog (16 MiB) holds less than 60 s of the master's writes. A replica that is disconnected for that long, for example during a rolling update, needs a full sync.
            runbook: |-
              The replication backlog holds less than a minute of writes, so a short disconnection causes a full sync. Raise
              `replicationBacklog`, and raise `memory` so that the data still fits.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} writes {{ $value | humanize1024 }}B in 60 s, more than its backlog holds
          expr: (max by (namespace, topology, pod) (rate(redis_sentinel_agent_server_offset_bytes{topology="observed"}[5m])) and max by (namespace, topology, pod) (redis_sentinel_agent_server_role{topology="observed", role="master"}) == 1) * 60 > 16777216
          for: 15m
          labels:
            severity: warning
        - alert: RedisSentinelNoSentinelMajority
          annotations:
            description: Fewer than a majority of the Sentinels are reachable. Failover is impossible, and a server that restarts waits until a majority is back.
            runbook: |-
              A majority of the Sentinels is unreachable. The master still serves clients, but failover is impossible, and restarted
              servers cannot rejoin. Find the missing pods with `kubectl get pods -l cdk8s-redis-sentinel/topology=observed`, and
              repair them.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} has {{ $value }} reachable Sentinels, and needs 2 of 3
          expr: (max by (namespace, topology) (redis_sentinel_agent_sentinels_reachable{topology="observed"}) < 2) unless on (namespace, topology) (max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="receiving"}) == 1 unless max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="active"}) == 1)
          for: 2m
          labels:
            severity: critical
        - alert: RedisSentinelSentinelsMissing
          annotations:
            description: A Sentinel has been unreachable for longer than a rolling update takes. The topology tolerates fewer failures until it returns.
            runbook: |-
              A Sentinel has been down for 15 minutes, so another failure could prevent a failover. Check its pod and its `sentinel`
              container's log. If its node is gone, see A lost node.
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} has {{ $value }} of 3 Sentinels reachable
          expr: (max by (namespace, topology) (redis_sentinel_agent_sentinels_reachable{topology="observed"}) < 3) unless on (namespace, topology) (max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="receiving"}) == 1 unless max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="active"}) == 1)
          for: 15m
          labels:
            severity: warning
        - alert: RedisSentinelSentinelsDisagree
          annotations:
            description: The Sentinels report different masters. They normally agree within seconds of a failover. Clients may be sent to the wrong server.
            runbook: |-
              The Sentinels have reported different masters for five minutes.

              1. Run `cdkrs status observed` to find the Sentinel that disagrees, and check its pod's network.
              2. Check that the master's agent and a majority of all agents are running.
              3. If two servers are masters, check that their agents reach each other on port 8381. The master with the older epoch is then demoted.
                 It loses its unconfirmed writes.
              4. If the Sentinel still disagrees, send it these commands with `cdkrs cli observed --sentinel --pod N`. Use the master address and quorum that the other Sentinels report.

              ```text
              SENTINEL REMOVE mymaster
              SENTINEL MONITOR mymaster ADDRESS 6379 QUORUM
              SHUTDOWN
              ```
            summary: Redis {{ $labels.namespace }}/{{ $labels.topology }} has Sentinels that disagree about the master
          expr: max by (namespace, topology) (redis_sentinel_agent_sentinels_agreeing{topology="observed"}) < max by (namespace, topology) (redis_sentinel_agent_sentinels_reachable{topology="observed"})
          for: 5m
          labels:
            severity: warning
        - alert: RedisSentinelWaiting
          annotations:
            description: 'A server, Sentinel or agent has been waiting for more than five minutes. Reason: {{ range query (printf "redis_sentinel_agent_waiting{namespace=%q, pod=%q, process=%q}" $labels.namespace $labels.pod $labels.process) }}{{ .Labels.reason }}{{ end }}'
            runbook: |-
              A server, Sentinel or agent has been waiting for five minutes. See
              A pod is not ready and Manual promotion.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a process ({{ $labels.process }}) that has been waiting for {{ $value | humanizeDuration }}
          expr: max by (namespace, topology, pod, process) (redis_sentinel_agent_waiting_seconds{topology="observed"}) > 300
          labels:
            severity: warning
        - alert: RedisSentinelAgentStalls
          annotations:
            description: An agent was stalled for more than 10 % of the time. Its node is short of CPU, or is sometimes suspended. The server on that node stalls too, and failovers are delayed.
            runbook: |-
              An agent was stalled for over 10% of the last ten minutes, which slows failovers. Its node is short of CPU, or is
              sometimes suspended. Reduce the node's load, or raise `resources.agent.cpu`.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has an agent that was stalled for {{ $value | humanizePercentage }} of the time
          expr: max by (namespace, topology, pod) (rate(redis_sentinel_agent_stalled_seconds_total{topology="observed"}[5m])) > 0.1
          for: 10m
          labels:
            severity: warning
        - alert: RedisSentinelAgentsMissing
          annotations:
            description: Prometheus scrapes fewer agents than there are pods. A pod may be Pending, crash-looping or on a lost node. If all pods are running, check that network.metrics admits Prometheus. Other alerts cannot fire for a pod that is not scraped.
            runbook: |-
              Prometheus scrapes fewer agents than there are pods, so alerts for the missing pods cannot fire.

              1. Look for pending or restarting pods with `kubectl get pods -l cdk8s-redis-sentinel/topology=observed`.
              2. Check Prometheus' targets page. `network.metrics` must allow Prometheus' namespace, and
                 `metrics.monitor.labels` must match its `podMonitorSelector` or `serviceMonitorSelector`.
            summary: "Redis {{ $labels.namespace }}/{{ $labels.topology }} is only partly monitored: fewer than 3 agents report"
          expr: count by (namespace, topology) (count by (namespace, topology, pod) (redis_sentinel_agent_build_info{topology="observed"})) < 3 or absent(redis_sentinel_agent_build_info{topology="observed"})
          for: 15m
          labels:
            severity: warning
    - name: redis-sentinel.observed.servers
      rules:
        - alert: RedisSentinelExportersMissing
          annotations:
            description: The exporter of at least one server is down or cannot reach its server. The panels for commands have no data for that server.
            runbook: |-
              A server's exporter reports no metrics, so the dashboard lacks its commands. If `RedisSentinelServerDown` is
              firing, resolve that first. Otherwise check the pod's `exporter` container.
            summary: "Redis {{ $labels.namespace }}/{{ $labels.topology }} has servers without metrics: fewer than 3 exporters report"
          expr: count by (namespace, topology) (max by (namespace, topology, pod) (redis_up{topology="observed", endpoint="redis"}) == 1) < 3 or absent(redis_up{topology="observed", endpoint="redis"})
          for: 15m
          labels:
            severity: warning
    - name: redis-sentinel.observed.proxies
      rules:
        - alert: RedisSentinelProxyWithoutMaster
          annotations:
            description: No agent reports a master to this proxy. If the proxy cannot reach the agent of the last known master, it keeps routing to that server. In all other cases, it closes client connections.
            runbook: |-
              This HAProxy pod cannot find the master. If `RedisSentinelNoMaster` is firing, resolve that first. Otherwise check that
              the master's agent is running. The proxy must resolve each pod's Service, and reach its agent on port 8380.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a proxy without a master
          expr: (max by (namespace, topology, pod) (haproxy_backend_active_servers{topology="observed", endpoint="haproxy", proxy="reported"}) == 0) unless on (namespace, topology) (max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="receiving"}) == 1 unless max by (namespace, topology) (redis_sentinel_agent_phase{topology="observed", phase="active"}) == 1)
          for: 2m
          labels:
            severity: critical
    - name: redis-sentinel.observed.gateways
      rules:
        - alert: RedisSentinelGatewayDown
          annotations:
            description: A pod's gateway is down while its agent is up. Clients cannot connect through the gateway. A gateway failure does not trigger a failover.
            runbook: |-
              This pod's `gateway` container does not respond, but its agent does. With the `durable`
              profile, the pod serves no clients, and a master switches over to a pod that can. With other profiles, external clients cannot use this pod's
              Sentinel.

              1. Run `cdkrs status observed`. If the pod is still the master of a `durable` topology, no replica can take over, so repair the replicas too.
              2. Find the cause with `kubectl describe pod POD` and `kubectl logs POD -c gateway --previous`.
              3. If the container was OOM-killed, raise `resources.gateway.memory`.
              4. If the gateway logs `connections-closed`, see `RelayCannotConfirm`.
              5. If the gateway is healthy, check that Prometheus can reach port 8385.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} has a gateway that does not respond
          expr: max by (namespace, topology, pod) (up{topology="observed", endpoint="gateway"}) == 0 and max by (namespace, topology, pod) (up{topology="observed", endpoint="agent"}) == 1
          for: 2m
          labels:
            severity: critical
        - alert: RedisSentinelRelayCannotConfirm
          annotations:
            description: The master's relay gets no confirmation from the replicas. Each reply needs that confirmation, so all reads and writes on the master wait or fail.
            runbook: |-
              The master of a `durable` topology serves neither reads nor writes, because the replicas confirm nothing.

              1. Run `cdkrs status observed`, and repair any replicas that are down or out of sync.
              2. Find the cause in the event `connections-closed` of `kubectl logs POD -c gateway`.
              3. If the replicas are in sync, look for a client that sends `CLIENT PAUSE` or runs a long script.
              4. If the relay cannot connect or log in to its server, run `cdkrs switchover observed`, and delete the old master's pod.
            summary: Redis {{ $labels.namespace }}/{{ $labels.pod }} is a master whose relay gets no confirmation from the replicas
          expr: (max by (namespace, topology, pod) (redis_sentinel_gateway_relay_unconfirmed_seconds{topology="observed"}) > 1 or max by (namespace, topology, pod) (rate(redis_sentinel_gateway_relay_closed_connections_total{topology="observed", reason="unconfirmed"}[2m])) > 0 or max by (namespace, topology, pod) (rate(redis_sentinel_gateway_relay_closed_connections_total{topology="observed", reason="server-unavailable"}[2m])) > 0) and max by (namespace, topology, pod) (redis_sentinel_agent_server_role{topology="observed", role="master"}) == 1 unless max by (namespace, topology, pod) (rate(redis_sentinel_gateway_relay_confirmation_seconds_count{topology="observed"}[2m])) > 0
          for: 2m
          labels:
            severity: critical
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
    grafana_dashboard: "1"
  name: observed-dashboard
data:
  observed-dashboard.json: |
    {
     "uid": "redis-sentinel-8f262091",
     "title": "Redis observed",
     "tags": [
      "redis-sentinel"
     ],
     "schemaVersion": 36,
     "editable": true,
     "refresh": "30s",
     "time": {
      "from": "now-3h",
      "to": "now"
     },
     "templating": {
      "list": [
       {
        "name": "datasource",
        "label": "Prometheus",
        "type": "datasource",
        "query": "prometheus"
       },
       {
        "name": "namespace",
        "type": "query",
        "datasource": {
         "type": "prometheus",
         "uid": "$datasource"
        },
        "query": "label_values(redis_sentinel_agent_build_info{topology=\"observed\"}, namespace)",
        "refresh": 2,
        "sort": 1
       }
      ]
     },
     "panels": [
      {
       "id": 1,
       "type": "row",
       "title": "Now",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 0,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 2,
       "type": "stat",
       "title": "Master",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "name",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "noValue": "none"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 1,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "topk(1, max by (pod) (redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}))",
         "legendFormat": "{{pod}}",
         "instant": true
        }
       ]
      },
      {
       "id": 3,
       "type": "stat",
       "title": "Writes",
       "description": "Whether the master accepts its agent's test write on a new connection.",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "background",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "noValue": "-",
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "value": null,
            "color": "red"
           },
           {
            "value": 1,
            "color": "green"
           }
          ]
         },
         "mappings": [
          {
           "type": "value",
           "options": {
            "0": {
             "text": "failing",
             "index": 0
            },
            "1": {
             "text": "working",
             "index": 1
            }
           }
          }
         ]
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 4,
        "y": 1,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max((1 - max by (pod) (redis_sentinel_agent_condition{namespace=\"$namespace\", topology=\"observed\", type=~\"MemoryFull|ClientLimitReached|WritesRefused|UserChanged\"})) and on (pod) topk(1, max by (pod) (redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}))) or vector(0)",
         "instant": true
        }
       ]
      },
      {
       "id": 4,
       "type": "stat",
       "title": "Memory",
       "description": "The share of maxmemory that the master uses.",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit",
         "noValue": "-"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 1,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "(max by (pod) (redis_sentinel_agent_server_memory_used_bytes{namespace=\"$namespace\", topology=\"observed\"}) / (max by (pod) (redis_sentinel_agent_server_maxmemory_bytes{namespace=\"$namespace\", topology=\"observed\"}) > 0)) and on (pod) topk(1, max by (pod) (redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}))",
         "instant": true
        }
       ]
      },
      {
       "id": 5,
       "type": "stat",
       "title": "Errors",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "noValue": "-"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 12,
        "y": 1,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "(max by (pod) (rate(redis_sentinel_agent_server_errors_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))) and on (pod) topk(1, max by (pod) (redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}))",
         "instant": true
        }
       ]
      },
      {
       "id": 6,
       "type": "stat",
       "title": "Latency",
       "description": "The mean execution time of a command on the master, without the network and the wait for replicas.",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "noValue": "-"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 1,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "(max by (pod) (rate(redis_sentinel_agent_server_command_seconds_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval])) / (max by (pod) (rate(redis_sentinel_agent_server_commands_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval])) > 0)) and on (pod) topk(1, max by (pod) (redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}))",
         "instant": true
        }
       ]
      },
      {
       "id": 7,
       "type": "stat",
       "title": "Commands",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "noValue": "-"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 20,
        "y": 1,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "(max by (pod) (rate(redis_sentinel_agent_server_commands_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))) and on (pod) topk(1, max by (pod) (redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}))",
         "instant": true
        }
       ]
      },
      {
       "id": 8,
       "type": "table",
       "title": "Conditions",
       "description": "The problems that the agents report now. `cdkrs status` shows how to fix them.",
       "transformations": [
        {
         "id": "organize",
         "options": {
          "excludeByName": {
           "Time": true,
           "__name__": true,
           "namespace": true,
           "topology": true,
           "endpoint": true,
           "container": true,
           "job": true,
           "instance": true,
           "alertstate": true
          },
          "renameByName": {
           "pod": "pod",
           "type": "condition",
           "reason": "reason",
           "Value": "true"
          }
         }
        }
       ],
       "fieldConfig": {
        "defaults": {
         "noValue": "nothing"
        },
        "overrides": [
         {
          "matcher": {
           "id": "byName",
           "options": "true"
          },
          "properties": [
           {
            "id": "unit",
            "value": "short"
           }
          ]
         }
        ]
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 5,
        "w": 12,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "redis_sentinel_agent_condition{namespace=\"$namespace\", topology=\"observed\"} == 1",
         "instant": true,
         "format": "table"
        }
       ]
      },
      {
       "id": 9,
       "type": "table",
       "title": "Alerts",
       "transformations": [
        {
         "id": "organize",
         "options": {
          "excludeByName": {
           "Time": true,
           "__name__": true,
           "namespace": true,
           "topology": true,
           "endpoint": true,
           "container": true,
           "job": true,
           "instance": true,
           "alertstate": true
          },
          "renameByName": {
           "alertname": "alert",
           "pod": "pod",
           "process": "process",
           "severity": "severity",
           "Value": "firing"
          }
         }
        }
       ],
       "fieldConfig": {
        "defaults": {
         "noValue": "nothing"
        },
        "overrides": [
         {
          "matcher": {
           "id": "byName",
           "options": "firing"
          },
          "properties": [
           {
            "id": "unit",
            "value": "short"
           }
          ]
         }
        ]
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 12,
        "y": 5,
        "w": 12,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "ALERTS{namespace=\"$namespace\", topology=\"observed\", alertstate=\"firing\"}",
         "instant": true,
         "format": "table"
        }
       ]
      },
      {
       "id": 10,
       "type": "row",
       "title": "Workload",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 13,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 11,
       "type": "timeseries",
       "title": "Commands per second",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 14,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_server_commands_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 12,
       "type": "timeseries",
       "title": "Mean execution time",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 6,
        "y": 14,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_server_command_seconds_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval])) / (max by (pod) (rate(redis_sentinel_agent_server_commands_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval])) > 0)",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 13,
       "type": "timeseries",
       "title": "Error replies",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 12,
        "y": 14,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_server_errors_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 14,
       "type": "timeseries",
       "title": "CPU",
       "description": "The share of one core that the main thread uses. At 100 %, the server is saturated.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 18,
        "y": 14,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_server_cpu_seconds_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 15,
       "type": "timeseries",
       "title": "Share of maxmemory used",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 22,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_agent_server_memory_used_bytes{namespace=\"$namespace\", topology=\"observed\"}) / (max by (pod) (redis_sentinel_agent_server_maxmemory_bytes{namespace=\"$namespace\", topology=\"observed\"}) > 0)",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 16,
       "type": "timeseries",
       "title": "Evicted keys",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 22,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_server_evicted_keys_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 17,
       "type": "timeseries",
       "title": "Clients",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 22,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_agent_server_clients{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 18,
       "type": "row",
       "title": "Relay",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 30,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 19,
       "type": "timeseries",
       "title": "Wait for the replicas, p99",
       "description": "How long the relay holds a reply until the replicas confirm it.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 31,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "histogram_quantile(0.99, sum by (pod, le) (rate(redis_sentinel_gateway_relay_confirmation_seconds_bucket{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval])))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 20,
       "type": "timeseries",
       "title": "Relay connections",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 31,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_gateway_relay_connections{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 21,
       "type": "timeseries",
       "title": "Connections closed by the relay",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 31,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "sum by (reason) (rate(redis_sentinel_gateway_relay_closed_connections_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))",
         "legendFormat": "{{reason}}"
        }
       ]
      },
      {
       "id": 22,
       "type": "row",
       "title": "Members",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 39,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 23,
       "type": "stat",
       "title": "Master since",
       "description": "When the server became master, as observed by its agent.",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "dateTimeFromNow",
         "noValue": "-"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 40,
        "w": 8,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max(redis_sentinel_agent_server_master_since_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"}) * 1000",
         "instant": true
        }
       ]
      },
      {
       "id": 24,
       "type": "stat",
       "title": "Servers up, of 3",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "background",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "noValue": "-",
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "value": null,
            "color": "red"
           },
           {
            "value": 2,
            "color": "orange"
           },
           {
            "value": 3,
            "color": "green"
           }
          ]
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 40,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "sum(redis_sentinel_agent_server_up{namespace=\"$namespace\", topology=\"observed\"})",
         "instant": true
        }
       ]
      },
      {
       "id": 25,
       "type": "stat",
       "title": "Replicas in sync, of 2",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "background",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "noValue": "-",
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "value": null,
            "color": "red"
           },
           {
            "value": 1,
            "color": "orange"
           },
           {
            "value": 2,
            "color": "green"
           }
          ]
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 12,
        "y": 40,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max(redis_sentinel_agent_replicas_in_sync{namespace=\"$namespace\", topology=\"observed\"})",
         "instant": true
        }
       ]
      },
      {
       "id": 26,
       "type": "stat",
       "title": "Sentinels, of 3",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "background",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "noValue": "-",
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "value": null,
            "color": "red"
           },
           {
            "value": 2,
            "color": "orange"
           },
           {
            "value": 3,
            "color": "green"
           }
          ]
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 40,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max(redis_sentinel_agent_sentinels_reachable{namespace=\"$namespace\", topology=\"observed\"})",
         "instant": true
        }
       ]
      },
      {
       "id": 27,
       "type": "stat",
       "title": "Failovers, 24 h",
       "options": {
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ]
        },
        "textMode": "value",
        "colorMode": "value",
        "graphMode": "none"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "noValue": "-"
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 20,
        "y": 40,
        "w": 4,
        "h": 4
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "sum(increase(redis_sentinel_agent_failovers_total{namespace=\"$namespace\", topology=\"observed\"}[1d]))",
         "instant": true
        }
       ]
      },
      {
       "id": 28,
       "type": "state-timeline",
       "title": "Roles",
       "description": "Which server was master, and when.",
       "options": {
        "mergeValues": true,
        "showValue": "auto",
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        }
       },
       "fieldConfig": {
        "defaults": {
         "mappings": [
          {
           "type": "value",
           "options": {
            "0": {
             "text": "replica or down",
             "index": 0
            },
            "1": {
             "text": "master",
             "index": 1
            }
           }
          }
         ]
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 44,
        "w": 12,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_agent_server_role{namespace=\"$namespace\", topology=\"observed\", role=\"master\"})",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 29,
       "type": "table",
       "title": "Waiting processes",
       "transformations": [
        {
         "id": "organize",
         "options": {
          "excludeByName": {
           "Time": true,
           "__name__": true,
           "namespace": true,
           "topology": true,
           "endpoint": true,
           "container": true,
           "job": true,
           "instance": true,
           "alertstate": true
          },
          "renameByName": {
           "pod": "pod",
           "process": "process",
           "reason": "reason",
           "Value": "duration"
          }
         }
        }
       ],
       "fieldConfig": {
        "defaults": {
         "noValue": "nothing"
        },
        "overrides": [
         {
          "matcher": {
           "id": "byName",
           "options": "duration"
          },
          "properties": [
           {
            "id": "unit",
            "value": "s"
           }
          ]
         }
        ]
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 12,
        "y": 44,
        "w": 12,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "redis_sentinel_agent_waiting_seconds{namespace=\"$namespace\", topology=\"observed\"}",
         "instant": true,
         "format": "table"
        }
       ]
      },
      {
       "id": 30,
       "type": "row",
       "title": "Replication",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 52,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 31,
       "type": "timeseries",
       "title": "Replication lag in bytes",
       "description": "The bytes of the replication stream that each replica has not acknowledged yet.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 53,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (ordinal) (redis_sentinel_agent_replica_behind_bytes{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "observed-{{ordinal}}"
        }
       ]
      },
      {
       "id": 32,
       "type": "timeseries",
       "title": "Age of the oldest missing write",
       "description": "The resolution is one second, because replicas acknowledge once per second.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 53,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (ordinal) (redis_sentinel_agent_replica_lag_seconds{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "observed-{{ordinal}}"
        }
       ]
      },
      {
       "id": 33,
       "type": "timeseries",
       "title": "Master write throughput",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "Bps",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 53,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_server_offset_bytes{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval])) and max by (pod) (redis_sentinel_agent_server_role{namespace=\"$namespace\", topology=\"observed\", role=\"master\"}) == 1",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 34,
       "type": "row",
       "title": "Failover",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 61,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 35,
       "type": "timeseries",
       "title": "Master changes",
       "description": "Each failover or switchover raises the configuration epoch.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 62,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max(redis_sentinel_agent_config_epoch{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "epoch"
        }
       ]
      },
      {
       "id": 36,
       "type": "timeseries",
       "title": "Duration of the last failover or switchover",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 6,
        "y": 62,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_agent_last_failover_seconds{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "failover, by {{pod}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_agent_last_switchover_seconds{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "switchover, by {{pod}}"
        }
       ]
      },
      {
       "id": 37,
       "type": "table",
       "title": "Recent failovers",
       "transformations": [
        {
         "id": "organize",
         "options": {
          "excludeByName": {
           "Time": true,
           "__name__": true,
           "namespace": true,
           "topology": true,
           "endpoint": true,
           "container": true,
           "job": true,
           "instance": true,
           "alertstate": true
          },
          "renameByName": {
           "pod": "reported by",
           "reason": "reason",
           "Value": "when"
          }
         }
        }
       ],
       "fieldConfig": {
        "defaults": {
         "noValue": "nothing"
        },
        "overrides": [
         {
          "matcher": {
           "id": "byName",
           "options": "when"
          },
          "properties": [
           {
            "id": "unit",
            "value": "dateTimeFromNow"
           }
          ]
         }
        ]
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 12,
        "y": 62,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "redis_sentinel_agent_last_failover_timestamp_seconds{namespace=\"$namespace\", topology=\"observed\"} * 1000",
         "instant": true,
         "format": "table"
        }
       ]
      },
      {
       "id": 38,
       "type": "timeseries",
       "title": "Unresponsive servers",
       "description": "How often in the last hour a server did not reply for half a second or longer.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 18,
        "y": 62,
        "w": 6,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (increase(redis_sentinel_agent_server_unresponsive_total{namespace=\"$namespace\", topology=\"observed\"}[1h]))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 39,
       "type": "row",
       "title": "Agents and volumes",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 70,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 40,
       "type": "timeseries",
       "title": "Agent stall time",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 71,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_sentinel_agent_stalled_seconds_total{namespace=\"$namespace\", topology=\"observed\"}[$__rate_interval]))",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 41,
       "type": "timeseries",
       "title": "Agent memory",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 71,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_sentinel_agent_resident_memory_bytes{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 42,
       "type": "timeseries",
       "title": "Free volume space",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 71,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "min by (pod) (redis_sentinel_agent_volume_available_bytes{namespace=\"$namespace\", topology=\"observed\"}) / min by (pod) (redis_sentinel_agent_volume_size_bytes{namespace=\"$namespace\", topology=\"observed\"})",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 43,
       "type": "row",
       "title": "Commands",
       "collapsed": false,
       "panels": [],
       "gridPos": {
        "x": 0,
        "y": 79,
        "w": 24,
        "h": 1
       }
      },
      {
       "id": 44,
       "type": "timeseries",
       "title": "Commands by name",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 80,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "topk(8, sum by (cmd) (rate(redis_commands_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval])))",
         "legendFormat": "{{cmd}}"
        }
       ]
      },
      {
       "id": 45,
       "type": "timeseries",
       "title": "Execution time by command",
       "description": "The mean execution time, excluding the network and the wait for replicas.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 80,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "topk(8, sum by (cmd) (rate(redis_commands_duration_seconds_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval])) / (sum by (cmd) (rate(redis_commands_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval])) > 0))",
         "legendFormat": "{{cmd}}"
        }
       ]
      },
      {
       "id": 46,
       "type": "timeseries",
       "title": "Hit ratio",
       "description": "The share of key lookups that found the key.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 80,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_keyspace_hits_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval])) / (max by (pod) (rate(redis_keyspace_hits_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval])) + max by (pod) (rate(redis_keyspace_misses_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval])) > 0)",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 47,
       "type": "timeseries",
       "title": "Latency, p99.9",
       "description": "The p99.9 latency of the slowest command type, measured since the server started.",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 0,
        "y": 88,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_latency_percentiles_usec{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\", quantile=\"99.9\"}) / 1e6",
         "legendFormat": "{{pod}}"
        }
       ]
      },
      {
       "id": 48,
       "type": "timeseries",
       "title": "Network",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "Bps",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 8,
        "y": 88,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_net_input_bytes_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval]))",
         "legendFormat": "into {{pod}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (rate(redis_net_output_bytes_total{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"}[$__rate_interval]))",
         "legendFormat": "out of {{pod}}"
        }
       ]
      },
      {
       "id": 49,
       "type": "timeseries",
       "title": "Resident memory (RSS)",
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom"
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes",
         "min": 0,
         "custom": {
          "fillOpacity": 10,
          "showPoints": "never"
         }
        },
        "overrides": []
       },
       "datasource": {
        "type": "prometheus",
        "uid": "$datasource"
       },
       "gridPos": {
        "x": 16,
        "y": 88,
        "w": 8,
        "h": 8
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "$datasource"
         },
         "expr": "max by (pod) (redis_memory_used_rss_bytes{namespace=\"$namespace\", topology=\"observed\", endpoint=\"redis\"})",
         "legendFormat": "{{pod}}"
        }
       ]
      }
     ]
    }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-verify
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 6381
          protocol: TCP
        - port: 26379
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
    - ports:
        - port: 8379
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
              app.kubernetes.io/instance: observed
              app.kubernetes.io/name: redis-sentinel
    - ports:
        - port: 8402
          protocol: TCP
        - port: 8403
          protocol: TCP
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: observed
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
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - verification
    matchLabels:
      app.kubernetes.io/instance: observed
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: verification
    app.kubernetes.io/instance: observed
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: observed
  name: observed-verify-5bf802ef
spec:
  activeDeadlineSeconds: 1380
  backoffLimit: 0
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      annotations:
        cdk8s-redis-sentinel/verifies: observed-5eea751b observed-proxy-15c4227f
      labels:
        app.kubernetes.io/component: verification
        app.kubernetes.io/instance: observed
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/client-observed: "true"
        cdk8s-redis-sentinel/topology: observed
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - node
            - /etc/redis-sentinel/program/verify.cjs
          env:
            - name: MODE
              value: verify
            - name: TOPOLOGY
              value: observed
            - name: MASTER_NAME
              value: mymaster
            - name: SENTINEL_ADDRESSES
              value: observed-0:26379,observed-1:26379,observed-2:26379
            - name: HOLDS_REPLIES
              value: "yes"
            - name: SENTINEL_SERVICE
              value: observed-sentinel:26379
            - name: MASTER_SERVICE
              value: observed-master:6379
            - name: READ_SERVICE
              value: observed-read:6379
            - name: EXPECTED_SERVERS
              value: "3"
            - name: EXPECTED_SENTINELS
              value: "3"
            - name: EXPECTED_QUORUM
              value: "2"
            - name: EXPECTED_MIN_REPLICAS
              value: "1"
            - name: EXPECTED_MAX_LAG
              value: "2"
            - name: AGENT_PORT
              value: "8379"
            - name: MEMBER_AGENTS
              value: observed-0:8379,observed-1:8379,observed-2:8379
            - name: USER_NAME
              value: verification
            - name: PASSWORD_FILE
              value: /etc/redis-sentinel/auth/password
            - name: READY_TIMEOUT
              value: "300"
            - name: REVISIONS
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['cdk8s-redis-sentinel/verifies']
          image: docker.io/library/node:26.15.1-slim
          name: verify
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
            - mountPath: /etc/redis-sentinel/auth
              name: password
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
      terminationGracePeriodSeconds: 10
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: observed-verify-9d226176
              - configMap:
                  name: observed-verify-46b93213
        - name: password
          secret:
            defaultMode: 288
            items:
              - key: verification
                path: password
            secretName: observed-internal-auth
