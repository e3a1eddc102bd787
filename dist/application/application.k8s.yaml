apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-servers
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-config-c9c19e82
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
    maxmemory 786683658
    maxmemory-policy noeviction
    maxmemory-eviction-tenacity 20
    maxmemory-clients 78668365
    maxclients 10000
    client-output-buffer-limit normal 39334182 0 0
    proto-max-bulk-len 31467345
    client-output-buffer-limit pubsub 33554432 8388608 60
    client-output-buffer-limit replica 210814109 0 0
    active-defrag-ignore-bytes 33554432
    active-defrag-threshold-lower 5
    active-defrag-threshold-upper 25
    active-defrag-cycle-max 50
    save ""
    appendonly yes
    appendfsync always
    aof-use-rdb-preamble yes
    aof-timestamp-enabled yes
    repl-backlog-size 33554432
    repl-backlog-ttl 0
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    repl-rdb-channel yes
    replica-full-sync-buffer-limit 230946768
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
    user default &* -@all +@connection -@admin -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum
    user agent &* -@all +ping +info +publish +subscribe +acl|setuser +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels +sentinel|is-master-down-by-addr +sentinel|debug +sentinel|set +sentinel|config +acl|deluser +client|setname +client|list +client|kill
    user sentinel &__sentinel__:hello -@all +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr
    user exporter -@all +ping +info +client|setname +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum
    user diagnostics -@all +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|myid +sentinel|ckquorum +ping +client|setname +client|list +acl|log
    user cli:admin ~* &* +@all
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
    user default %R~* ~[^r]* ~r[^e]* ~r ~re[^d]* ~re ~red[^i]* ~red ~redi[^s]* ~redi ~redis[^-]* ~redis ~redis-[^s]* ~redis- ~redis-s[^e]* ~redis-s ~redis-se[^n]* ~redis-se ~redis-sen[^t]* ~redis-sen ~redis-sent[^i]* ~redis-sent ~redis-senti[^n]* ~redis-senti ~redis-sentin[^e]* ~redis-sentin ~redis-sentine[^l]* ~redis-sentine ~redis-sentinel[^:]* ~redis-sentinel ~redis-sentinel:[^a]* ~redis-sentinel: ~redis-sentinel:a[^g]* ~redis-sentinel:a ~redis-sentinel:ag[^e]* ~redis-sentinel:ag ~redis-sentinel:age[^n]* ~redis-sentinel:age ~redis-sentinel:agen[^t]* ~redis-sentinel:agen ~redis-sentinel:agent[^:]* ~redis-sentinel:agent ~redis-sentinel:agent:[^m]* ~redis-sentinel:agent: ~redis-sentinel:agent:m[^a]* ~redis-sentinel:agent:m ~redis-sentinel:agent:ma[^r]* ~redis-sentinel:agent:ma ~redis-sentinel:agent:mar[^k]* ~redis-sentinel:agent:mar ~redis-sentinel:agent:mark?* ~ &* -@all +@all -@admin -migrate -script|debug +role +client|list +module|list +lastsave -hexpire -hexpireat -hpexpire -hpexpireat -hsetex -hgetex -vadd -publish (+publish &[^_r]* &_[^_]* &_ &__[^s]* &__ &__s[^e]* &__s &__se[^n]* &__se &__sen[^t]* &__sen &__sent[^i]* &__sent &__senti[^n]* &__senti &__sentin[^e]* &__sentin &__sentine[^l]* &__sentine &__sentinel[^_]* &__sentinel &__sentinel_[^_]* &__sentinel_ &__sentinel__[^:]* &__sentinel__ &__sentinel__:[^h]* &__sentinel__: &__sentinel__:h[^e]* &__sentinel__:h &__sentinel__:he[^l]* &__sentinel__:he &__sentinel__:hel[^l]* &__sentinel__:hel &__sentinel__:hell[^o]* &__sentinel__:hell &__sentinel__:hello?* &r[^e]* &r &re[^d]* &re &red[^i]* &red &redi[^s]* &redi &redis[^-]* &redis &redis-[^s]* &redis- &redis-s[^e]* &redis-s &redis-se[^n]* &redis-se &redis-sen[^t]* &redis-sen &redis-sent[^i]* &redis-sent &redis-senti[^n]* &redis-senti &redis-sentin[^e]* &redis-sentin &redis-sentine[^l]* &redis-sentine &redis-sentinel[^:]* &redis-sentinel &redis-sentinel:[^a]* &redis-sentinel: &redis-sentinel:a[^g]* &redis-sentinel:a &redis-sentinel:ag[^e]* &redis-sentinel:ag &redis-sentinel:age[^n]* &redis-sentinel:age &redis-sentinel:agen[^t]* &redis-sentinel:agen &redis-sentinel:agent[^:]* &redis-sentinel:agent &redis-sentinel:agent:[^c]* &redis-sentinel:agent: &redis-sentinel:agent:c[^o]* &redis-sentinel:agent:c &redis-sentinel:agent:co[^n]* &redis-sentinel:agent:co &redis-sentinel:agent:con[^f]* &redis-sentinel:agent:con &redis-sentinel:agent:conf[^i]* &redis-sentinel:agent:conf &redis-sentinel:agent:confi[^r]* &redis-sentinel:agent:confi &redis-sentinel:agent:confir[^m]* &redis-sentinel:agent:confir &redis-sentinel:agent:confirm?*)
    user agent ~redis-sentinel:agent:mark -@all +ping +info +multi +exec +set +del +eval +bgsave +acl|list +acl|users +acl|setuser +config|get +config|set +client|setname +client|no-evict +client|list +client|kill +client|pause +client|unpause +acl|deluser +acl|dryrun +command|info +script|kill +function|kill +memory|purge
    user gateway %R~* &redis-sentinel:agent:confirm -@all +@connection -@admin -@dangerous +info +role +spublish +wait +client|no-evict +client|list +latency|histogram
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-auth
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
      - application-auth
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: application-auth
subjects:
  - kind: ServiceAccount
    name: application-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-auth-253e433b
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
        app.kubernetes.io/instance: application
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: application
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
              value: application-auth
            - name: SECRET_KEY
              value: password
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"application","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"application"}'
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
      serviceAccountName: application-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: application-auth-41ac2418
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    cdk8s-redis-sentinel/users-revision: users-b9922fa4
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-acl-users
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-internal-auth
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-internal-auth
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
      - application-internal-auth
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-internal-auth
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: application-internal-auth
subjects:
  - kind: ServiceAccount
    name: application-internal-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: secret
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-internal-auth-912d1b21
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
        app.kubernetes.io/instance: application
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: application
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
              value: application-internal-auth
            - name: SECRET_KEY
              value: password verification
            - name: PASSWORD_LENGTH
              value: "43"
            - name: ACCOUNT_DIR
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: LABELS
              value: '{"app.kubernetes.io/name":"redis-sentinel","app.kubernetes.io/instance":"application","app.kubernetes.io/component":"secret","app.kubernetes.io/managed-by":"cdk8s-redis-sentinel","cdk8s-redis-sentinel/topology":"application"}'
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
      serviceAccountName: application-internal-auth
      volumes:
        - name: program
          projected:
            sources:
              - configMap:
                  name: application-internal-auth-41ac2418
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-0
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: application-0
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-1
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: application-1
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-2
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/name: redis-sentinel
    statefulset.kubernetes.io/pod-name: application-2
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-headless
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-sentinel
spec:
  ports:
    - appProtocol: tcp
      name: sentinel
      port: 26379
      targetPort: 26379
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: application
    app.kubernetes.io/name: redis-sentinel
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-client
data:
  REDIS_CLIENT_LABEL: cdk8s-redis-sentinel/client-application=true
  REDIS_MASTER_NAME: mymaster
  REDIS_PASSWORD_SECRET_KEY: password
  REDIS_PASSWORD_SECRET_NAME: application-auth
  REDIS_SENTINELS: application-0:26379,application-1:26379,application-2:26379
  REDIS_SENTINELS_JSON: '["application-0:26379","application-1:26379","application-2:26379"]'
  REDIS_SENTINEL_NODES_JSON: '[{"host":"application-0","port":26379},{"host":"application-1","port":26379},{"host":"application-2","port":26379}]'
  REDIS_SENTINEL_PASSWORD_SECRET_KEY: password
  REDIS_SENTINEL_PASSWORD_SECRET_NAME: application-auth
  REDIS_SENTINEL_PORT: "26379"
  REDIS_SENTINEL_SERVICE_ADDRESS: application-sentinel:26379
  REDIS_SERVER_PORT: "6379"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-redis-sentinel/hashed-objects: |
      ConfigMap/application-agent-5f1fc016
      ConfigMap/application-agent-29592c69
      ConfigMap/application-agent-949808e8
      ConfigMap/application-auth-41ac2418
      ConfigMap/application-config-c9c19e82
      ConfigMap/application-gateway-c0695d26
      ConfigMap/application-internal-auth-41ac2418
      Job.batch/application-auth-253e433b
      Job.batch/application-internal-auth-912d1b21
    cdk8s-redis-sentinel/library-version: 0.1.0
    cdk8s-redis-sentinel/objects: |
      ServiceAccount/application-servers
      ServiceAccount/application-auth
      Role.rbac.authorization.k8s.io/application-auth
      RoleBinding.rbac.authorization.k8s.io/application-auth
      ConfigMap/application-acl-users
      ServiceAccount/application-internal-auth
      Role.rbac.authorization.k8s.io/application-internal-auth
      RoleBinding.rbac.authorization.k8s.io/application-internal-auth
      Service/application-0
      Service/application-1
      Service/application-2
      Service/application-headless
      Service/application-sentinel
      ConfigMap/application-client
      StatefulSet.apps/application
      PodDisruptionBudget.policy/application-servers
      NetworkPolicy.networking.k8s.io/application-servers
      NetworkPolicy.networking.k8s.io/application-internal-auth
    cdk8s-redis-sentinel/summary: |-
      {
        "version": 1,
        "topology": {
          "name": "application",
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
          "topology": "application",
          "masterName": "mymaster",
          "sentinels": [
            "application-0:26379",
            "application-1:26379",
            "application-2:26379"
          ],
          "sentinelService": "application-sentinel:26379",
          "ports": [
            6379,
            26379,
            6381
          ],
          "labels": {
            "cdk8s-redis-sentinel/client-application": "true"
          },
          "password": {
            "name": "application-auth",
            "key": "password"
          },
          "sentinelPassword": {
            "name": "application-auth",
            "key": "password"
          }
        },
        "warnings": []
      }
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application
spec:
  minReadySeconds: 15
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: application
      app.kubernetes.io/name: redis-sentinel
  serviceName: application-headless
  template:
    metadata:
      annotations:
        cdk8s-redis-sentinel/revision: application-f865537c
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: application
        app.kubernetes.io/managed-by: cdk8s-redis-sentinel
        app.kubernetes.io/name: redis-sentinel
        cdk8s-redis-sentinel/topology: application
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
                  app.kubernetes.io/instance: application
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
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 1Gi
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
              value: application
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
              value: application-0.$(NAMESPACE).svc.cluster.local. application-1.$(NAMESPACE).svc.cluster.local. application-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: application-0.$(NAMESPACE).svc.cluster.local. application-1.$(NAMESPACE).svc.cluster.local. application-2.$(NAMESPACE).svc.cluster.local.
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
              value: "1024"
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
              value: redis
            - name: DATA_DIR
              value: /data
            - name: RELAY_BUFFER_BYTES
              value: "25165824"
            - name: RELAY_CONNECTIONS
              value: "9462"
            - name: SERVERS
              value: application-0.$(NAMESPACE).svc.cluster.local. application-1.$(NAMESPACE).svc.cluster.local. application-2.$(NAMESPACE).svc.cluster.local.
            - name: SENTINELS
              value: application-0.$(NAMESPACE).svc.cluster.local. application-1.$(NAMESPACE).svc.cluster.local. application-2.$(NAMESPACE).svc.cluster.local.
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
      serviceAccountName: application-servers
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: application
              app.kubernetes.io/name: redis-sentinel
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: application-config-c9c19e82
              - configMap:
                  name: application-agent-5f1fc016
              - configMap:
                  name: application-agent-29592c69
              - configMap:
                  name: application-agent-949808e8
              - configMap:
                  name: application-gateway-c0695d26
        - name: internal-auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: application-internal-auth
        - name: auth
          secret:
            defaultMode: 288
            items:
              - key: password
                path: password
              - key: cdk8s-redis-sentinel.owner
                path: .owner
            optional: false
            secretName: application-auth
        - name: acl
          projected:
            defaultMode: 288
            sources:
              - configMap:
                  items:
                    - key: users.json
                      path: "@users.json"
                  name: application-acl-users
              - secret:
                  name: application-auth
                  optional: true
        - name: users
          projected:
            defaultMode: 288
            sources:
              - secret:
                  items:
                    - key: verification
                      path: verification
                  name: application-internal-auth
                  optional: true
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: kept
        - emptyDir:
            medium: Memory
            sizeLimit: 16Mi
          name: run
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        labels:
          app.kubernetes.io/component: server
          app.kubernetes.io/instance: application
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
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-servers
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: application
      app.kubernetes.io/name: redis-sentinel
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-servers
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
              app.kubernetes.io/instance: application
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
              app.kubernetes.io/instance: application
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-application: "true"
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
              app.kubernetes.io/instance: application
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
              app.kubernetes.io/instance: application
              app.kubernetes.io/name: redis-sentinel
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - verification
            matchLabels:
              app.kubernetes.io/instance: application
              app.kubernetes.io/name: redis-sentinel
      ports:
        - port: 8379
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              cdk8s-redis-sentinel/client-application: "true"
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
      app.kubernetes.io/instance: application
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    cdk8s-redis-sentinel/topology: application
  name: application-internal-auth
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
      app.kubernetes.io/instance: application
      app.kubernetes.io/name: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: application-client
spec:
  minReadySeconds: 0
  progressDeadlineSeconds: 600
  replicas: 1
  selector:
    matchLabels:
      cdk8s.io/metadata.addr: application-app-c86dfff8
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      labels:
        cdk8s-redis-sentinel/client-application: "true"
        cdk8s.io/metadata.addr: application-app-c86dfff8
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - node
            - --eval
            - |
              const { REDIS_SENTINELS, REDIS_MASTER_NAME, REDIS_PASSWORD_FILE } = process.env;
              console.log('master', REDIS_MASTER_NAME, 'of', REDIS_SENTINELS, 'with the password in', REDIS_PASSWORD_FILE);
              setInterval(() => {}, 2 ** 30);
          env:
            - name: REDIS_SENTINELS
              value: application-0:26379,application-1:26379,application-2:26379
            - name: REDIS_MASTER_NAME
              value: mymaster
            - name: REDIS_PASSWORD_FILE
              value: /etc/redis-sentinel/application/password
          image: docker.io/library/node:26.15.1-slim
          imagePullPolicy: IfNotPresent
          name: app
          resources:
            limits:
              memory: 96Mi
            requests:
              cpu: 50m
              memory: 96Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
          volumeMounts:
            - mountPath: /etc/redis-sentinel/application
              name: redis-sentinel-application
              readOnly: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroupChangePolicy: Always
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
      volumes:
        - name: redis-sentinel-application
          secret:
            items:
              - key: password
                path: password
            secretName: application-auth
