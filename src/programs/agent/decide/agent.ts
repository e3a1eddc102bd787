import { decideBusy } from './busy.js';
import { decideCandidacy } from './candidacy.js';
import { decideCare } from './care.js';
import { decideCrash } from './crash.js';
import { decideCutOff } from './cut-off.js';
import { decideDemotion } from './demotion.js';
import { decideDisagreement } from './disagreement.js';
import { decideFence } from './fence.js';
import { decideForeignMaster } from './foreign-master.js';
import { decideHandOver, isHandingOver, isPromoting } from './hand-over.js';
import { decideHang } from './hang.js';
import { decideHeldConnections } from './held-connections.js';
import { decideIncarnationId } from './incarnation-id.js';
import type { Known } from './known.js';
import { decideLease } from './lease.js';
import type { Memory } from './memory.js';
import { decideNodeLoss, isLost } from './node-loss.js';
import { idle } from './orders.js';
import { decideOtherSide } from './other-side.js';
import { decideProclamation } from './proclamation.js';
import { withPromotedSentinel } from './receiving/promotion.js';
import { decideReceiving } from './receiving/receiving.js';
import { holdStart } from './receiving/site.js';
import { type Decision, Round } from './round.js';
import { decideSentinel } from './sentinel.js';
import { decideSpinning } from './spinning.js';
import { decideStaleRole } from './stale-role.js';
import { decideStart } from './start.js';
import { decideStuck } from './stuck.js';
import { decideResume } from './switchover/resume.js';
import { decideSwitchover } from './switchover/switchover.js';
import { decideTakeover } from './takeover.js';

/**
 * Runs one round of all the agent's decisions, each with its own memory. It uses no I/O, clock or randomness, so the
 * same observed state and memory always produce the same orders.
 */
export function decide(known: Known, memory: Memory): Decision {
  const { plan } = known;
  const round = new Round(memory.numbers);
  const { nextNumber } = round;
  let { durable } = memory;
  const receiving = decideReceiving(known, memory, round);
  if (receiving) return receiving;

  const otherSide = round.take('other-side', decideOtherSide(known, memory.otherSide));
  const watched = { sentinel: memory.sentinel, durable };
  const staysAway = otherSide.isAway && known.sentinel.state === 'waiting';
  const sentinel = round.take(
    'sentinel',
    staysAway
      ? idle(watched, 'stays stopped, because the other side of the partition may have a master')
      : decideSentinel(withPromotedSentinel(known), watched),
  );
  durable = sentinel.durable;
  const spinning = round.take('spinning', decideSpinning(known, memory.spinning));
  if (!plan.hasServer) {
    const isWaiting = known.sentinel.state === 'waiting' && sentinel.sentinel.startedAt === undefined;
    const reason = isWaiting ? round.reasonOf('sentinel') : undefined;
    const waiting = round.sayWaiting(known.now, memory.waiting, reason);
    return round.end({ ...memory, waiting, sentinel: sentinel.sentinel, spinning, durable, numbers: round.numbers });
  }

  const before = { switchover: memory.switchover, handOver: memory.handOver, durable };
  const requested = round.take('switchover', decideSwitchover(known, before, nextNumber));
  // A pod that is stopped during a switchover on request waits for its end.
  const handOver = requested.switchover.request
    ? requested.handOver
    : round.take('hand-over', decideHandOver(known, requested.handOver, nextNumber));
  const paused = { resume: memory.resume, durable: requested.durable };
  const resumed = round.take('resume', decideResume(known, paused, isHandingOver(handOver), nextNumber));
  durable = resumed.durable;
  const undisturbed = !isHandingOver(handOver) && !durable.fenced;
  const followed = memory.care.role === 'replica' ? memory.care.followed : undefined;
  const starting = { start: memory.start, durable };
  const started = round.take('start', holdStart(known, starting) ?? decideStart(known, starting, nextNumber));
  const { start } = started;
  durable = started.durable;
  const cared = round.take('care', decideCare(known, { care: memory.care, durable }, undisturbed));
  durable = cared.durable;
  const isolated = round.take('cut-off', decideCutOff(known, { cutOff: memory.cutOff, durable }));
  durable = isolated.durable;
  const fenced = round.take('fence', decideFence(known, { fence: memory.fence, durable }, !isHandingOver(handOver)));
  durable = fenced.durable;
  const mayWrite = !isHandingOver(handOver) && !durable.fenced;
  const leased = round.take('lease', decideLease(known, memory.lease, fenced.fence, mayWrite, nextNumber));
  if (leased.hasRunOut) durable = { ...durable, fenced: true };
  const staleRole = round.take('stale-role', decideStaleRole(known, memory.staleRole, durable.fenced));
  const nodeLoss = round.take('node-loss', decideNodeLoss(known, memory.nodeLoss, nextNumber));
  const held = round.take('held', decideHeldConnections(known, memory.held, handOver, durable.fenced));
  const hang = round.take('hang', decideHang(known, memory.hang, durable.seenAsMaster));
  const busy = round.take('busy', decideBusy(known, memory.busy, durable.seenAsMaster, nextNumber));
  const turnedFrom = cared.care.role === 'master' ? followed : undefined;
  const demotion = round.take('demotion', decideDemotion(known, memory.demotion, !isHandingOver(handOver), followed));
  const crash = round.take('crash', decideCrash(known, memory.crash, nextNumber, isPromoting(handOver)));
  const takeover = round.take('takeover', decideTakeover(known, memory.takeover, isLost(nodeLoss), nextNumber));
  const standing = round.take(
    'candidacy',
    decideCandidacy(known, { candidacy: memory.candidacy, durable }, nextNumber),
  );
  durable = standing.durable;
  const isOurs = [memory.takeover, memory.candidacy].some(({ switching, promoted }) => switching ?? promoted);
  const proclamation = round.take(
    'proclamation',
    decideProclamation(known, memory.proclamation, turnedFrom, isOurs, nextNumber),
  );
  const disagreement = round.take(
    'disagreement',
    decideDisagreement(known, memory.disagreement, !isHandingOver(handOver), nextNumber),
  );
  const foreignMaster = round.take(
    'foreign-master',
    decideForeignMaster(known, memory.foreignMaster, !isHandingOver(handOver), nextNumber),
  );
  const stuck = round.take('stuck', decideStuck(known, memory.stuck, durable.candidate !== undefined));
  const incarnationId = round.hasOrdered('save-incarnation')
    ? memory.incarnationId
    : round.take('incarnation-id', decideIncarnationId(known, memory.incarnationId));
  const awaitsMaster = durable.candidate !== undefined || standing.candidacy.waitingSince !== undefined;
  const reason = waitsFor(known, start.startedAt !== undefined, awaitsMaster, round);
  const waiting = round.sayWaiting(known.now, memory.waiting, reason);
  // The fields are listed instead of spread, because a simulation runs this about 10,000 times per second.
  return round.end({
    durable,
    numbers: round.numbers,
    start,
    care: cared.care,
    cutOff: isolated.cutOff,
    fence: fenced.fence,
    lease: leased.lease,
    nodeLoss,
    otherSide,
    staleRole,
    hang,
    busy,
    demotion,
    crash,
    proclamation,
    disagreement,
    foreignMaster,
    takeover,
    stuck,
    candidacy: standing.candidacy,
    handOver,
    switchover: requested.switchover,
    resume: resumed.resume,
    held,
    sentinel: sentinel.sentinel,
    spinning,
    waiting,
    incarnationId,
    chain: memory.chain,
    feederOrder: memory.feederOrder,
    promotion: memory.promotion,
  });
}

function waitsFor(known: Known, ordered: boolean, awaitsMaster: boolean, round: Round): string | undefined {
  if (known.server.state === 'waiting') return ordered ? undefined : round.reasonOf('start');
  return awaitsMaster ? round.reasonOf('candidacy') : undefined;
}

export { newMemory } from './memory.js';
export type { Decision } from './round.js';
