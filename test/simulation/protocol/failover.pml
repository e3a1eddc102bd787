/*
 * A model of the failover protocol in `durable`, for the Spin model checker. Read docs/protocol.md first.
 * Names such as covers and beginTerm are those of the functions in src/programs/agent/protocol.
 *
 * There is no clock. Each d_step is one indivisible action, and Spin tries the enabled actions in every order. A pause,
 * a partition or a lost message is an action that is taken late or never. An election may start at any time.
 *
 * Every run starts in epoch 1, with server 0 as the master. failover.test.ts defines these bounds:
 *
 *   SERVERS          the number of pods
 *   SIZE, NEW_SIZE   the configured number of servers in epoch 1, and the number that a ballot may propose instead
 *   BALLOTS          the number of elections, 1 or 2
 *   RIVALS           1 if both ballots have the same epoch
 *   SERVING_EPOCHS   the last epoch that has clients and replicas, 1 or 2. A later epoch ends with its promotion
 *   RELAY_FSYNC      1 if a master may replicate a write before its relay has fsynced that write
 *   CLEAN_READS      1 if a read may also be released by the agents' terms
 *   WRITES, READS, STAMPS, CRASHES, CUT_SYNCS, LOST_VOLUMES, SHORTENED_FILES, PLANNED_STOPS
 *                    how often each of these may happen
 *
 * Each WITHOUT_ flag removes one rule, and must make an assertion fail. If a configuration without such a flag
 * fails, the test prints the steps that lead to the failure.
 */

#define NONE 7
#define bitOf(n) (1 << (n))
#define count(set) (((set) & 1) + ((set) >> 1 & 1) + ((set) >> 2 & 1) + ((set) >> 3 & 1) + ((set) >> 4 & 1) + ((set) >> 5 & 1))
#define includes(set, subset) (((set) & (subset)) == (subset))
#define max(a, b) ((a) > (b) -> (a) : (b))
#define isMajority(servers, size) (2 * count((servers) & (bitOf(size) - 1)) > (size))
#define ALL_SERVERS (bitOf(SERVERS) - 1)
#define IS_SCALING (SIZE != NEW_SIZE)

/*
 * Data is a set of log entries, one bit each. An epoch has three optional entries: a write, a stamp, and another write.
 * Later entries have higher bits, so within one replication stream the set's numeric value serves as the offset.
 */
#define firstEntry(epoch) (3 * ((epoch) - 1))
#define stampEntry(epoch) (firstEntry(epoch) + 1)
#define lastEntry(epoch) (firstEntry(epoch) + 2)
#define upTo(data, entry) ((data) & (bitOf((entry) + 1) - 1))
#define lowestBit(set) ((set) & -(set))
#define isPrefix(part, whole) (includes(whole, part) && ((part) == (whole) || (part) < lowestBit((whole) - (part))))

/* ---- State ---- */

typedef Position {
  byte epoch;           /* The lower bound: the server has all acknowledged writes of earlier epochs. */
  byte maxEpoch;        /* The upper bound: the server has confirmed no write of a later epoch. */
  bool wasMaster, mayHaveLostWrites;
  byte stream, offset;  /* The replication ID and offset. 0 if the server has not synced since its start. */
  byte stamp, bytes      /* The epoch of the file's last stamp or 0, and the number of entries after that stamp. */
}

mtype = { sealed, follower, leader };

typedef Pod {
  /* The server process. A replication ID is represented by the epoch of the master that created it. */
  mtype role;
  byte memory, replicationId;
  byte login;           /* The epoch whose ACL user the replica logs in as. */
  bool isOnDisk;        /* False from a full sync until the append-only file has been rewritten. */
  bool hasDiscardedData;
  bool isUnloaded;      /* The server has started without its append-only file, and has not synced yet. */
  byte loadedId;        /* The replication ID in the snapshot that it has loaded instead, or 0. */

  /* The append-only file. */
  bool hasFile, isShortened;
  byte file, fileStamp;
  byte unflushed;       /* The entries of `file` that a power cut removes. */

  /* The snapshot of a planned stop, and its replication ID. The ID is 0 if there is no usable snapshot. */
  byte snapshot, snapshotId;

  /* The agent's record. */
  byte promised;        /* An epoch. */
  byte promisedBallot;  /* NONE if the agent does not vote in that epoch. */
  byte term, termMaster;
  bool hasJoined;       /* Whether the next two fields, `joinedWith`, are from the running process. */
  byte joinedId;
  Position joinedAt;
  byte settled;         /* The membership: the last settled epoch, and the set of promised ballots. */
  byte proposed;

  byte awaited          /* The agents whose reports this agent needs before it has a record again. */
}

typedef Ballot {
  byte size;            /* The number of servers that the winner is configured with. 0 until the ballot is open. */
  byte coordinator;     /* NONE once the coordinator's process has exited. */
  byte reporters;       /* The agents whose promises have arrived, with their positions and merged memberships. */
  Position reported[SERVERS];
  byte settled, proposed;
  byte choice = NONE
}

typedef Term {
  byte master = NONE;
  byte size, startOffset;
  byte caughtUp;        /* The servers that have reached startOffset. */
  byte acknowledged     /* The entries that clients have seen in this epoch. */
}

Pod pods[SERVERS];
Ballot ballots[BALLOTS];
Term terms[4];          /* By epoch. */
byte confirmers[6];     /* By entry. A confirmation is never withdrawn, because it may still be on its way. */

/* The read whose reply the relay is holding. */
byte readEpoch, readResult, readConfirmers, readWitnesses, acknowledgedBeforeRead;

byte writes, reads, stamps, crashes, cutSyncs, lostVolumes, shortenedFiles, plannedStops;
bool hasStarted;

/* Temporary values within one action. */
hidden Position here;
hidden Position nowhere;
hidden byte i, e, covered, isElectable, received, hasDamage, hasLongestFile;

/* Each process belongs to one pod. An Election process also belongs to a ballot, and a Recovery process to a peer. */
#define me (_pid % SERVERS)
#define my pods[me]
#define ballotId (_pid / SERVERS % BALLOTS)
#define ballot ballots[ballotId]
#define epochOf(id) (RIVALS -> 2 : 2 + (id))
#define ballotEpoch epochOf(ballotId)
#define peer (_pid / SERVERS % SERVERS)

/* ---- The properties ---- */

#define startsWith(epoch, entries) (terms[epoch].master == NONE || includes(terms[epoch].startOffset, entries))

/* The master of an epoch has every write that was acknowledged in an earlier epoch, even after its promotion. */
inline checkNoLostWrite() {
  assert(startsWith(2, terms[1].acknowledged) && startsWith(3, terms[1].acknowledged | terms[2].acknowledged))
}

inline checkNoStaleRead() { assert(includes(readResult, acknowledgedBeforeRead)) }

inline checkOneMasterPerEpoch() { assert(terms[ballotEpoch].master == NONE) }

/* ---- Positions (position.ts and local-position.ts) ---- */

#define isFileAtLeast(a, b) (a.stamp > b.stamp || (a.stamp == b.stamp && a.bytes >= b.bytes))

#define covers(a, b) \
  (a.stream && a.stream == b.stream -> a.offset >= b.offset : \
  (b.maxEpoch == 0                  -> true : \
  (a.epoch != b.maxEpoch            -> a.epoch > b.maxEpoch : \
  (a.wasMaster || b.wasMaster       -> a.wasMaster && !a.mayHaveLostWrites : \
                                       a.stamp == a.epoch && b.stamp && !b.mayHaveLostWrites && isFileAtLeast(a, b)))))

#define stillHolds(a, b) \
  (b.stream -> a.stream == b.stream && a.offset >= b.offset : \
               (a.epoch == b.epoch && a.wasMaster == b.wasMaster || \
                b.wasMaster && b.stamp && a.epoch && a.maxEpoch > b.maxEpoch) && isFileAtLeast(a, b))

inline copy(to, from) {
  to.epoch = from.epoch; to.maxEpoch = from.maxEpoch; to.wasMaster = from.wasMaster;
  to.mayHaveLostWrites = from.mayHaveLostWrites;
  to.stream = from.stream; to.offset = from.offset; to.stamp = from.stamp; to.bytes = from.bytes
}

inline scanFile() {
  here.stamp = (my.fileStamp <= my.term -> my.fileStamp : 0);
  here.bytes = (here.stamp -> count(my.file >> (stampEntry(here.stamp) + 1)) : 0)
}

/* Rule 4. A partial resync changes the replication ID before the replica has the writes that it had missed. */
#define hasCaughtUp \
  (my.replicationId != my.joinedId && (my.memory >= terms[my.term].startOffset || WITHOUT_START_OFFSET))

/* Rule 4, for a server that has recorded the term in an earlier run, and has then resumed from a snapshot. */
#define isBehindTerm (my.memory < terms[my.term].startOffset && !WITHOUT_START_OFFSET && !WITHOUT_RESUMED_START_OFFSET)

/* Sets `here` to the position of this pod's server. */
inline findPosition() {
  copy(here, nowhere);
  here.maxEpoch = my.term;
  here.wasMaster = (my.termMaster == me);
  if
  :: my.hasJoined && !here.wasMaster && !hasCaughtUp -> copy(here, my.joinedAt)
  :: !my.hasJoined && (!my.replicationId || isBehindTerm) ->  /* storedPosition */
    scanFile();
    /* Rule 9. */
    here.mayHaveLostWrites = my.isShortened && !WITHOUT_RECORDED_REPAIR;
    here.wasMaster = here.wasMaster && (!here.mayHaveLostWrites || here.stamp == my.term);
    here.epoch = (!my.hasFile -> 0 : (here.wasMaster -> my.term : max(here.stamp, 1)))
  :: else -> here.epoch = my.term; here.stream = my.replicationId; here.offset = my.memory
  fi;
  if
  :: here.stream && my.isOnDisk -> scanFile()
  :: else
  fi
}

/* ---- Redis: writes, reads and replication ---- */

#define source pods[terms[my.login].master]
/* Rule 5. */
#define canLogIn (my.role == follower && source.role == leader && (source.term == my.login || WITHOUT_EPOCH_LOGIN))
#define isInStream (my.replicationId == source.replicationId)
#define canResync (my.replicationId && my.replicationId == source.joinedId && isPrefix(my.memory, terms[source.term].startOffset))
#define canResume \
  (my.loadedId && (my.loadedId == source.replicationId || \
                   (my.loadedId == source.joinedId && isPrefix(my.memory, terms[source.term].startOffset))))
#define canAppend(entry) (my.role == leader && my.memory < bitOf(entry))

#define hasMaster(servers, epoch) (((servers) & bitOf(terms[epoch].master)) || WITHOUT_MASTER_FSYNC)

/* Rule 6. A write counts as acknowledged as soon as a majority with the master has confirmed it, which is the worst case. */
inline confirm(epoch) {
  for (i : firstEntry(epoch) .. lastEntry(epoch)) {
    if
    :: i != stampEntry(epoch) && (my.memory & bitOf(i)) && (my.isOnDisk || WITHOUT_FSYNC) && !(my.unflushed & bitOf(i)) ->
      confirmers[i] = confirmers[i] | bitOf(me);
      if
      :: isMajority(confirmers[i], terms[epoch].size) && hasMaster(confirmers[i], epoch) ->
        confirmers[i] = ALL_SERVERS;
        terms[epoch].acknowledged = terms[epoch].acknowledged | upTo(my.memory, i)
      :: else
      fi
    :: else
    fi
  }
  checkNoLostWrite()
}

/* Rule 10. The agent does this at every start. The model does it only once the file changes, which allows more runs. */
inline discardSnapshot() {
  my.snapshot = (WITHOUT_DISCARDED_SNAPSHOT -> my.snapshot : 0);
  my.snapshotId = (WITHOUT_DISCARDED_SNAPSHOT -> my.snapshotId : 0)
}

/* Adds an entry to the server's data. Except for a master's write, the entry is on disk before any other server sees it. */
inline append(entryBit, epoch) {
  received = entryBit;
  my.memory = my.memory | received;
  if
  :: my.isOnDisk ->
    my.file = my.memory; discardSnapshot();
    my.unflushed = (RELAY_FSYNC && my.role == leader && received != bitOf(stampEntry(epoch)) -> my.unflushed | received : 0);
    my.fileStamp = (received == bitOf(stampEntry(1)) -> 1 : (received == bitOf(stampEntry(2)) -> 2 : my.fileStamp))
  :: else
  fi;
  printf("server %d appends the entry %d\n", me, received);
  confirm(epoch)
}

/* A replica that has caught up never reads `joinedWith` again. Clearing it lets Spin merge equivalent states. */
inline forgetJoin() {
  if
  :: hasCaughtUp -> my.hasJoined = false; my.joinedId = 0; copy(my.joinedAt, nowhere)
  :: else
  fi
}

/* The rewritten file has no stamp. */
inline rewriteFile() {
  my.isOnDisk = true; my.hasFile = true; my.isShortened = false; my.file = my.memory; my.fileStamp = 0;
  my.unflushed = 0; discardSnapshot()
}

inline releaseRead() {
  checkNoStaleRead();
  terms[readEpoch].acknowledged = terms[readEpoch].acknowledged | readResult;
  checkNoLostWrite();
  readEpoch = 0; readResult = 0; readConfirmers = 0; readWitnesses = 0; acknowledgedBeforeRead = 0
}

/* Rule 11. All data is one key here, which is clean once the relay has confirmed all of it in this epoch. */
#define isClean (includes(terms[readEpoch].acknowledged, readResult) || WITHOUT_CLEAN_KEYS)
#define isWitnessed (isMajority(readWitnesses, terms[readEpoch].size) || WITHOUT_WITNESSES)

active [SERVERS] proctype Master() {
  do
  :: d_step { my.unflushed && my.isOnDisk ->
      printf("the file of server %d is fsynced\n", me);
      my.unflushed = my.unflushed - lowestBit(my.unflushed);
      if
      :: my.termMaster == me && my.role == leader -> confirm(my.term)
      :: else
      fi
    }
  :: d_step { readEpoch == my.term && my.role == leader && !(my.unflushed & readResult) ->
      readConfirmers = readConfirmers | bitOf(me)
    }
  :: d_step { CLEAN_READS && readEpoch && readEpoch == my.term && my.termMaster != NONE && my.promised == my.term ->
      readWitnesses = readWitnesses | bitOf(me)
    }
  :: d_step { CLEAN_READS && terms[readEpoch].master == me && isClean && isWitnessed -> releaseRead() }
  :: d_step { writes < WRITES && canAppend(firstEntry(my.term)) -> writes++; append(bitOf(firstEntry(my.term)), my.term) }
  :: d_step { stamps < STAMPS && canAppend(stampEntry(my.term)) -> stamps++; append(bitOf(stampEntry(my.term)), my.term) }
  :: d_step { writes < WRITES && canAppend(lastEntry(my.term)) && !canAppend(firstEntry(my.term)) ->
      writes++; append(bitOf(lastEntry(my.term)), my.term)
    }
  :: d_step { reads < READS && !readEpoch && my.role == leader ->
      printf("server %d executes a read\n", me);
      reads++; readEpoch = my.term; readResult = my.memory; readConfirmers = (my.unflushed -> 0 : bitOf(me));
      acknowledgedBeforeRead = terms[1].acknowledged | terms[2].acknowledged
    }
  /* Rule 6. The relay releases the reply. The writes that the client has now seen must not be lost either. */
  :: d_step { terms[readEpoch].master == me && hasMaster(readConfirmers, readEpoch) &&
        (isMajority(readConfirmers, terms[readEpoch].size) || WITHOUT_READ_CONFIRMATION) ->
      releaseRead()
    }
  od
}

/*
 * Rule 6. If all of the master's data has been confirmed on disk in this epoch, a replica only has to show that it still
 * follows. The relay's condition is narrower: the master's file has not changed since the relay's last confirmation.
 */
#define needsFsync (!includes(terms[readEpoch].acknowledged, readResult) && !WITHOUT_UNCHANGED_FILE)

active [SERVERS] proctype Replica() {
  do
  :: d_step { canLogIn && isInStream && my.memory != source.memory ->
      append(lowestBit(source.memory - my.memory), source.term); forgetJoin()
    }
  :: d_step { canLogIn && isInStream && source.term == readEpoch && (my.isOnDisk || !needsFsync) && includes(my.memory, readResult) ->
      readConfirmers = readConfirmers | bitOf(me)
    }
  :: d_step { canLogIn && !isInStream && canResync ->
      printf("server %d makes a partial resync\n", me);
      my.replicationId = source.replicationId; forgetJoin()
    }
  :: d_step { canLogIn && canResume ->
      printf("server %d resumes from its snapshot\n", me);
      my.replicationId = source.replicationId; my.isUnloaded = false; my.loadedId = 0; forgetJoin()
    }
  /* A full sync is possible whenever the replica is behind, because the master's backlog may have overflowed. */
  :: d_step { canLogIn && (!isInStream || my.memory != source.memory) ->
      printf("server %d loads a full sync\n", me);
      my.memory = source.memory; my.replicationId = source.replicationId;
      my.hasDiscardedData = false; my.isOnDisk = false; my.isUnloaded = false; my.loadedId = 0;
      if
      :: crashes == CRASHES -> rewriteFile()  /* Only a crash could expose the old file. */
      :: else
      fi;
      confirm(source.term); forgetJoin()
    }
  :: d_step { hasStarted && !my.isOnDisk && !my.hasDiscardedData && !my.isUnloaded ->
      printf("server %d rewrites its file\n", me);
      rewriteFile();
      if
      :: canLogIn && isInStream -> confirm(source.term)
      :: else
      fi
    }
  od
}

/* ---- The election (rules.ts and membership.ts) ---- */

#define isOpen (ballot.size && ballot.choice == NONE && ballot.coordinator != NONE)
#define hasRecord (hasStarted && !my.awaited)
#define hasPosition ((my.role == sealed || WITHOUT_SEAL) && !my.hasDiscardedData)

/* Only rule 7 depends on who the coordinator is. Without lost volumes, server 0 therefore stands for any coordinator. */
#define mayOpen (hasRecord && !ballot.size && (LOST_VOLUMES -> my.promised < ballotEpoch : me == 0))
/* After the choice, a promise matters only if the server can then follow the new master. */
#define mayPromise (hasRecord && ballot.size && my.promised < ballotEpoch && (isOpen || ballotEpoch <= SERVING_EPOCHS))

inline open(proposedSize) {
  printf("agent %d opens ballot %d for epoch %d and %d servers\n", me, ballotId, ballotEpoch, proposedSize);
  ballot.size = proposedSize; ballot.coordinator = me
}

/* Rule 2. */
inline promise() {
  printf("agent %d promises ballot %d\n", me, ballotId);
  my.promised = ballotEpoch; my.promisedBallot = ballotId;
  my.proposed = (IS_SCALING -> my.proposed | bitOf(ballotId) : 0);
  my.role = (WITHOUT_SEAL -> my.role : sealed);
  my.login = (WITHOUT_SEAL || WITHOUT_ROLE_ACL -> my.login : 0)
}

/* The coordinator keeps a report for any length of time, even if the server has crashed or lost its volume since. */
inline report() {
  if
  :: isOpen && !my.hasDiscardedData ->
    findPosition();
    copy(ballot.reported[me], here);
    ballot.reporters = ballot.reporters | bitOf(me);
    ballot.settled = max(ballot.settled, my.settled); ballot.proposed = ballot.proposed | my.proposed
  :: else
  fi
}

/* Rule 9: the only way around the majority. Once every server has reported, damage must not block the election. */
inline evaluateLongestFile() {
  hasDamage = false;
  hasLongestFile = (ballot.reporters == ALL_SERVERS || WITHOUT_ALL_FILES) && ballot.reported[me].epoch;
  for (i : 0 .. SERVERS - 1) {
    if
    :: ballot.reporters & bitOf(i) ->
      hasDamage = hasDamage || ballot.reported[i].mayHaveLostWrites;
      hasLongestFile = hasLongestFile && ballot.reported[i].stamp && ballot.reported[me].stamp >= ballot.reported[i].maxEpoch &&
        (isFileAtLeast(ballot.reported[me], ballot.reported[i]) || WITHOUT_LONGEST_FILE)
    :: else
    fi
  }
  isElectable = isElectable || (hasDamage && hasLongestFile)
}

/* Rules 3 and 8. Sets `isElectable` for this pod's server. */
inline evaluateCandidate() {
  covered = 0;
  for (i : 0 .. SERVERS - 1) {
    if
    :: (ballot.reporters & bitOf(i)) && (covers(ballot.reported[me], ballot.reported[i]) || WITHOUT_COVERING) ->
      covered = covered | bitOf(i)
    :: else
    fi
  }
  isElectable = isMajority(covered, terms[ballot.settled].size);
  for (i : 0 .. BALLOTS - 1) {
    if
    :: (ballot.proposed & bitOf(i)) && epochOf(i) > ballot.settled ->
      isElectable = isElectable && isMajority(covered, ballots[i].size)
    :: else
    fi
  }
  isElectable = (WITHOUT_JOINT_MAJORITY -> isMajority(covered, ballot.size) : isElectable)
}

/* Keeps only the position of the chosen server. */
inline forgetReports() {
  for (i : 0 .. SERVERS - 1) {
    if
    :: i != ballot.choice -> copy(ballot.reported[i], nowhere)
    :: else
    fi
  }
  ballot.reporters = 0; ballot.settled = 0; ballot.proposed = 0
}

/* Rule 4. */
inline recordTerm() {
  my.term = my.promised; my.termMaster = terms[my.term].master;
  my.hasJoined = true; my.joinedId = my.replicationId; copy(my.joinedAt, here)
}

inline beginTerm() {
  printf("server %d becomes the master of epoch %d with the entries %d\n", me, ballotEpoch, my.memory);
  checkOneMasterPerEpoch();
  e = ballotEpoch;
  terms[e].master = me; terms[e].size = ballot.size; terms[e].startOffset = my.memory; terms[e].caughtUp = bitOf(me);
  checkNoLostWrite();
  recordTerm();
  my.replicationId = e;
  my.role = (e <= SERVING_EPOCHS -> leader : sealed);
  /* Neither position is read again. Clearing them lets Spin merge equivalent states. */
  copy(my.joinedAt, nowhere); copy(ballot.reported[me], nowhere)
}

/* Rule 7 relies on this condition: an agent that has lost its volume must learn of the ballot from the coordinator. */
#define hasCoordinatorPromised (!LOST_VOLUMES || pods[ballot.coordinator].promisedBallot == ballotId || WITHOUT_COORDINATOR_PROMISE)

active [SERVERS * BALLOTS] proctype Election() {
  do
  :: d_step { mayOpen -> open(SIZE) }
  :: d_step { mayOpen && IS_SCALING -> open(NEW_SIZE) }
  :: d_step { mayPromise -> promise(); report() }
  /* A lost report matters only during scaling. Otherwise, each further report can only add candidates. */
  :: d_step { mayPromise && IS_SCALING -> promise() }
  :: d_step { isOpen && my.promisedBallot == ballotId && hasPosition -> report() }
  /* The coordinator may choose any electable server, which includes every preference of the implementation. */
  :: d_step { isOpen && hasCoordinatorPromised && (ballot.reporters & bitOf(me)) && me < ballot.size ->
      evaluateCandidate();
#if SHORTENED_FILES
      evaluateLongestFile();
#endif
      if
      :: isElectable -> printf("server %d is chosen in ballot %d\n", me, ballotId); ballot.choice = me; forgetReports()
      :: else
      fi
    }
  :: d_step { ballot.choice == me && my.promisedBallot == ballotId && my.term < ballotEpoch && hasPosition && my.isOnDisk ->
      findPosition();
      if
      :: stillHolds(here, ballot.reported[me]) || WITHOUT_STILL_HOLDS -> beginTerm()
      :: else
      fi
    }
  /* Once the coordinator's own promise is on disk, its restart is no different from a long pause. */
  :: d_step { LOST_VOLUMES && ballot.size && ballot.coordinator == me && my.promised < ballotEpoch ->
      printf("agent %d restarts, and forgets that it coordinates ballot %d\n", me, ballotId);
      ballot.coordinator = NONE; forgetReports()
    }
  od
}

#define currentMaster terms[my.promised].master

active [SERVERS] proctype Agent() {
  do
  /* joinTerm. A restarted replica has already recorded the term. */
  :: d_step { hasRecord && hasPosition && my.promised <= SERVING_EPOCHS && currentMaster != NONE && currentMaster != me ->
      printf("server %d follows server %d in epoch %d\n", me, currentMaster, my.promised);
      if
      :: (my.term < my.promised || my.termMaster == NONE) && !WITHOUT_RECORDED_TERM -> findPosition(); recordTerm()
      :: else
      fi;
      my.role = follower; my.login = my.promised
    }
  /* Rule 8: settle. */
  :: d_step { IS_SCALING && canLogIn && isInStream && hasCaughtUp ->
      terms[my.term].caughtUp = terms[my.term].caughtUp | bitOf(me)
    }
  :: d_step { IS_SCALING && my.settled < my.term && isMajority(terms[my.term].caughtUp, terms[my.term].size) ->
      my.settled = my.term
    }
  od
}

/* Rule 7: recover. The peers' reports are from different moments after the loss. */
#if LOST_VOLUMES
active [SERVERS * SERVERS] proctype Recovery() {
  do
  :: d_step { my.awaited & bitOf(peer) ->
      printf("agent %d gets a report from agent %d\n", me, peer);
      my.term = max(my.term, pods[peer].term);
      my.promised = max(my.promised, pods[peer].promised);
      for (i : 0 .. BALLOTS - 1) {
        my.promised = (ballots[i].size && ballots[i].coordinator == peer -> max(my.promised, epochOf(i)) : my.promised)
      }
      my.awaited = (WITHOUT_ALL_REPORTS -> 0 : my.awaited - bitOf(peer))
    }
  od
}
#endif

/* ---- Faults ---- */

/* The agent fsyncs the file before a start. */
inline restartServer() {
  my.unflushed = 0;
  my.role = sealed; my.memory = my.file; my.replicationId = 0; my.login = 0;
  my.isOnDisk = true; my.hasDiscardedData = false; my.isUnloaded = false; my.loadedId = 0;
  my.hasJoined = false; my.joinedId = 0; copy(my.joinedAt, nowhere)
}

#define isStopped (hasStarted && my.role == sealed && !my.hasJoined && !my.replicationId && my.isOnDisk)

/* A power failure before the snapshot is recorded is an ordinary crash. */
#if PLANNED_STOPS
active [SERVERS] proctype Restarts() {
  do
  :: d_step { plannedStops < PLANNED_STOPS && my.role != leader && my.replicationId && my.isOnDisk ->
      printf("server %d saves a snapshot and stops\n", me);
      plannedStops++; my.snapshot = my.memory; my.snapshotId = my.replicationId; restartServer()
    }
  :: d_step { isStopped ->
      printf("server %d starts without its file, from the snapshot with the ID %d\n", me, my.snapshotId);
      my.memory = my.snapshot; my.loadedId = my.snapshotId; my.isUnloaded = true; my.isOnDisk = false;
      discardSnapshot()
    }
  :: d_step { my.isUnloaded -> printf("server %d is killed before it has synced\n", me); restartServer() }
  od
}
#endif

active [SERVERS] proctype Faults() {
  do
  :: d_step { crashes < CRASHES && (my.hasJoined || my.replicationId || my.hasDiscardedData) ->
      printf("server %d crashes or loses power\n", me);
      crashes++; restartServer();
      my.promised = (WITHOUT_STORED_PROMISE -> my.term : my.promised)
    }
  :: d_step { crashes < CRASHES && my.unflushed ->
      printf("server %d loses power, and the entries %d\n", me, my.unflushed);
      crashes++; my.file = my.file - my.unflushed; restartServer()
    }
  :: d_step { cutSyncs < CUT_SYNCS && canLogIn ->
      printf("server %d empties its memory for a full sync, which then fails\n", me);
      cutSyncs++; my.loadedId = 0; my.memory = 0; my.replicationId = 0; my.isOnDisk = false; my.hasDiscardedData = true
    }
  :: d_step { hasStarted && lostVolumes < LOST_VOLUMES ->
      printf("pod %d loses its volume\n", me);
      lostVolumes++; my.hasFile = false; my.file = 0; my.fileStamp = 0;
      my.promised = 0; my.promisedBallot = NONE; my.term = 0; my.termMaster = NONE;
      for (i : 0 .. BALLOTS - 1) {
        ballots[i].coordinator = (ballots[i].size && ballots[i].coordinator == me -> NONE : ballots[i].coordinator)
      }
      my.awaited = (WITHOUT_RECOVERY -> 0 : ALL_SERVERS - bitOf(me));
      restartServer()
    }
  :: d_step { shortenedFiles < SHORTENED_FILES && my.file && my.isOnDisk ->
      printf("server %d stops, and its file loses the last entry\n", me);
      shortenedFiles++; my.isShortened = true;
      for (i : 0 .. lastEntry(SERVING_EPOCHS)) { e = (my.file & bitOf(i) -> i : e) }
      my.file = my.file - bitOf(e);
      my.fileStamp = (my.fileStamp && e == stampEntry(my.fileStamp) -> 0 : my.fileStamp);
      restartServer()
    }
  /* Rule 1 forbids this action. */
  :: d_step { WITHOUT_ROLE_ACL && my.role == sealed && my.login && my.termMaster != me ->
      printf("a Sentinel points server %d to its old master\n", me);
      my.role = follower
    }
  od
}

/* All servers are in sync, including those that scaling has added. */
init {
  d_step {
    terms[1].master = 0; terms[1].size = SIZE; terms[1].caughtUp = ALL_SERVERS;
    for (i : 0 .. SERVERS - 1) {
      pods[i].role = (i == 0 -> leader : follower);
      pods[i].replicationId = 1; pods[i].login = 1; pods[i].isOnDisk = true; pods[i].hasFile = true;
      pods[i].promised = 1; pods[i].promisedBallot = NONE; pods[i].term = 1; pods[i].settled = 1
    }
    hasStarted = true
  }
}
