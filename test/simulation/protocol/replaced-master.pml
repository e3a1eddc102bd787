/*
 * A model of failovers in `async` and `cache`, for the Spin model checker. Read docs/protocol.md first.
 *
 * Invariant: once a majority of the Sentinels has reported a master, no majority reports a master of an earlier election.
 * Replicas copy the master that the Sentinels report, so such a return would discard all writes of the successor.
 *
 * Each d_step is one indivisible action, which may be taken late or never. A master that never steps down stands for a
 * failed disk, a hung agent or a partition. There are three pods, and server 0 is the master of epoch 1.
 * replaced-master.test.ts defines these bounds:
 *
 *   EPOCHS      the highest epoch, at most 5. Each election, correction and forged hello message uses one
 *   FORGERIES   the number of forged hello messages
 *
 * Unlike failover.pml, this model relies on timers. It assumes that:
 * - a fresh acknowledgement comes from a server that is still a replica;
 * - an election is visible as in progress until a majority of the Sentinels has its epoch;
 * - no hello message is forged while a replaced master still runs as a master.
 *
 * Each WITHOUT_ flag removes one safeguard, and must make the assertion fail.
 */

#define STRANGER 3

byte follows[4];      /* The server that each server replicates from. A master has its own number. */
byte listedBy[4];     /* The master whose INFO lists the server. A lost link stays listed until `repl-timeout`. */
byte electedIn[4];    /* The epoch of each server's last election. */
byte hello[EPOCHS + 1];  /* The master that each epoch's hello message names. */
byte view[3] = 1;     /* Each Sentinel's configuration epoch. */
byte lastEpoch = 1, lastElection = 1, forgeries;
byte established = 1; /* The latest election whose master a majority has reported. Only the assertion reads it. */

#define isMaster(server) (follows[server] == (server))
#define hasMajority (view[0] == view[1] || view[0] == view[2] || view[1] == view[2])
#define reported hello[(view[0] == view[1] -> view[0] : view[2])]
#define isElecting ((view[0] >= lastElection) + (view[1] >= lastElection) + (view[2] >= lastElection) < 2)
#define hasEpochs (lastEpoch < EPOCHS)

/* checkSentinels and mayBeReplaced in src/programs/agent/election/decide/detection.ts. */
#define namesOther(sentinel, server) (view[sentinel] > electedIn[server] && hello[view[sentinel]] != (server))
#define isOwnReplica(other, server) (follows[other] == (server) || WITHOUT_FRESH_ACK && listedBy[other] == (server))
#define mayNameSuccessor(sentinel, server) (namesOther(sentinel, server) && hello[view[sentinel]] != STRANGER && \
  !isOwnReplica(hello[view[sentinel]], server) && !WITHOUT_REPLICA_PROOF)

/* A Sentinel votes once in each epoch, so each epoch has one announcement. */
inline announce(server) {
  lastEpoch++;
  hello[lastEpoch] = server
}

/* The agents, or the Sentinels without any agent, promote a server. The old master takes no part. */
inline elect(server) {
  d_step {
    hasEpochs;
    announce(server);
    follows[server] = server;
    electedIn[server] = lastEpoch;
    lastElection = lastEpoch;
    printf("server %d is elected in epoch %d\n", server, lastEpoch)
  }
}

/* An agent or a Sentinel points a server at the reported master. For an old master, this is stepping down. */
inline follow(server) {
  d_step {
    hasMajority && isMaster(reported) && follows[server] != reported && !(isElecting && isMaster(server));
    follows[server] = reported;
    listedBy[server] = reported;
    printf("server %d follows server %d\n", server, reported)
  }
}

inline forge(server) {
  d_step {
    hasEpochs && forgeries < FORGERIES && isMaster(0) + isMaster(1) + isMaster(2) == 1;
    forgeries++;
    announce(server);
    printf("a forged message names server %d in epoch %d\n", server, lastEpoch)
  }
}

/* A master announces itself without an election, after the replies of the Sentinels `wrong` and `other`. */
inline correct(server, wrong, other) {
  d_step {
    hasEpochs && isMaster(server) && namesOther(wrong, server) && !mayNameSuccessor(wrong, server) &&
      (!mayNameSuccessor(other, server) || WITHOUT_MAJORITY) && (!isElecting || WITHOUT_WAIT_FOR_ELECTION);
    announce(server);
    printf("server %d corrects the Sentinels in epoch %d\n", server, lastEpoch)
  }
}

inline receive(sentinel, epoch) {
  d_step {
    epoch > view[sentinel] && epoch <= lastEpoch;
    view[sentinel] = epoch;
    printf("Sentinel %d reports server %d in epoch %d\n", sentinel, hello[epoch], epoch);
    if
    :: hasMajority && isMaster(reported) && (view[0] == view[1] -> view[0] : view[2]) >= electedIn[reported] ->
      assert(electedIn[reported] >= established);
      established = electedIn[reported]
    :: else
    fi
  }
}

proctype Pod(byte me) {
  do
  :: elect(me)
  :: follow(me)
  :: forge(me)
  :: forge(STRANGER)
  :: correct(me, 0, 1) :: correct(me, 0, 2) :: correct(me, 1, 0)
  :: correct(me, 1, 2) :: correct(me, 2, 0) :: correct(me, 2, 1)
  :: receive(me, 2) :: receive(me, 3) :: receive(me, 4) :: receive(me, 5)
  od
}

init {
  atomic {
    electedIn[0] = 1;
    run Pod(0); run Pod(1); run Pod(2)
  }
}
