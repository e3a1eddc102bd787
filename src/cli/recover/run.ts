import { createHash } from 'node:crypto';
import type { recoverCommand } from '../commands/recovery.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, requireConfirmable } from '../shared/confirm.js';
import { targetOf } from '../shared/target.js';
import { print, printJson } from '../shared/terminal.js';
import { runInAgent } from '../status/agents.js';
import { missingPods, type SurveyedPod } from './copies.js';
import { type Candidate, candidateOf, elect } from './election.js';
import { bestPod, whyUnranked } from './ranking.js';
import { countKeys, NO_TIMEOUT, surveyVolumes, type VolumeSurvey } from './survey.js';
import { describePods } from './table.js';

type RecoverOptions = OptionsOf<typeof recoverCommand>;

interface Recovery extends VolumeSurvey {
  /** Identifies everything that the table shows. */
  readonly state: string;
  readonly options: RecoverOptions;
  readonly report: (line: string) => void;
}

const READ_ONLY =
  "The topology is read-only, and syncs from its source. If the source is lost, run 'cdkrs promote --force' or 'cdkrs cutover --force'. If neither works, add --writable.";

export async function run(operand: string, options: RecoverOptions): Promise<void> {
  if ((options.use === undefined) !== (options.state === undefined))
    throw new UsageError('--use and --state are needed together. Run the command with --check to see the state.');
  if (options.incomplete && !options.writable) throw new UsageError('--incomplete needs --writable.');
  if (!options.check) requireConfirmable(options);
  const survey = await surveyVolumes(targetOf(operand, options), options.stopAtDamage ? ['--stop-at-damage'] : []);
  const { pods } = survey;
  const states = JSON.stringify(pods.map(({ volume }) => volume?.state));
  const state = createHash('sha256').update(states).digest('hex').slice(0, 8);
  const report = (line: string) => options.json || print(line);
  for (const line of describePods(pods)) report(line);
  const result = await act({ ...survey, state, options, report });
  if (options.json) printJson({ pods, state, result });
  else print(result);
}

function act(recovery: Recovery): Promise<string> {
  const { options } = recovery;
  if (options.delete !== undefined) return deleteCopy(recovery, options.delete);
  if (options.restore !== undefined) return restoreCopy(recovery, options.restore);
  return options.admit === undefined ? recover(recovery) : admit(recovery, options.admit);
}

async function recover(recovery: Recovery): Promise<string> {
  const { pods, state, report, options } = recovery;
  const { use, state: seen } = options;
  const master = pods.find(({ volume }) => volume?.server === 'master');
  if (master && use === undefined) return `${master.name} is the master, so there is nothing to recover.`;
  if (master) throw new Error(`Nothing was done, because ${master.name} is the master.`);
  const best = bestPod(pods) ?? pods.find(isReadOnly);
  if (isReadOnly(best) && !options.writable && use === undefined)
    return `${best?.volume?.data ? `${advise(recovery).text}\n` : ''}${READ_ONLY}`;
  const { isClear, text } = advise(recovery);
  if (options.check) return `${text}\nNothing was done. To promote a server, remove --check.`;
  if (use === undefined && !isClear) throw new Error(`Nothing was done. ${text}`);
  if (use !== undefined && seen !== state)
    throw new Error(`Nothing was done, because the state is no longer ${seen}. ${text}`);
  if (use === undefined) report(text);
  return promote(recovery, candidateOf(recovery, findPod(pods, use ?? best?.name)));
}

/** Returns the recommendation, and whether the command may follow it without `--use`. */
function advise({ pods, state }: Recovery): { readonly isClear?: boolean; readonly text: string } {
  const best = bestPod(pods);
  const override = (pod = 'POD') => `add --use ${pod} --state ${state}`;
  const missing = missingPods(pods);
  const hasData = pods.some(({ volume }) => volume?.data);
  if (missing) {
    const unranked = hasData && !best ? `${whyUnranked(pods)} ` : '';
    return {
      text: `${unranked}Wait for ${missing}, which may have newer data. If that data is lost for good, ${override(best?.name)}`,
    };
  }
  if (!hasData) {
    if (pods.every(isReadOnly)) return { isClear: true, text: 'No server has data, so the topology will be empty.' };
    return { text: `No server has data. Restore a backup. To start empty instead, ${override(pods[0]?.name)}` };
  }
  if (!best) return { text: `${whyUnranked(pods)} To choose one, ${override()}` };
  if (pods.some(({ problem }) => problem !== undefined))
    return { text: `Not all keys or writes could be counted. To continue anyway, ${override(best.name)}` };
  return { isClear: true, text: `${best.name} loses least. To choose another server, ${override()}` };
}

async function promote(recovery: Recovery, candidate: Candidate): Promise<string> {
  const { kubectl, pods, options, report } = recovery;
  const { pod } = candidate;
  if (isReadOnly(pod) && !options.writable) throw new Error(`Nothing was done. ${READ_ONLY}`);
  if (isReadOnly(pod)) report('The topology will accept writes. Its source is not made read-only.');
  await ask(recovery, `${pod.name} will become the master. Every other server keeps its old files when it syncs.`);
  if (!isReadOnly(pod)) return elect(recovery, candidate);
  // Only the head can end the import. If there is none, any server that has loaded this topology's data can be the head.
  const isLoaded = ({ volume }: SurveyedPod) =>
    volume?.data && volume.data.damage !== 'inside' && volume.data.lineage === pod.volume?.data?.lineage;
  const head = pods.find(({ volume }) => volume?.server === 'head') ?? [pod, ...pods].find(isLoaded) ?? pod;
  const step = ['recover', 'end-import', ...(options.incomplete ? ['--incomplete'] : [])];
  return elect(recovery, candidate, () => runInAgent(kubectl, head.name, step, NO_TIMEOUT));
}

async function restoreCopy(recovery: Recovery, path: string): Promise<string> {
  const { pods, options, report } = recovery;
  const { pod, name } = findCopy(pods, path);
  const { keys, findings } = await countKeys(recovery, pod.name, name);
  for (const finding of findings) report(`${path}: ${finding}`);
  const content =
    keys === undefined ? `${pod.name} has too little free memory to count the keys.` : `${path} has ${keys} keys.`;
  if (options.check) return content;
  if (keys === 0) throw new Error(`Nothing was done, because ${path} is empty.`);
  report(`${content} The copy will replace all data of the topology. The server of ${pod.name} restarts to load it.`);
  return promote(recovery, { pod, announced: { keys, isKeptCopy: true }, step: ['restore', name] });
}

async function deleteCopy(recovery: Recovery, path: string): Promise<string> {
  const { pod, name } = findCopy(recovery.pods, path);
  await ask(recovery, `${path} will be deleted. It may be the only copy of some writes.`);
  await runInAgent(recovery.kubectl, pod.name, ['recover', 'delete', name]);
  return `${path} was deleted.`;
}

async function admit(recovery: Recovery, pod: string): Promise<string> {
  const { name } = findPod(recovery.pods, pod);
  await ask(recovery, `${name} will stop waiting for the missing pods. Make sure that they are stopped.`);
  await runInAgent(recovery.kubectl, name, ['recover', 'admit'], NO_TIMEOUT);
  return `${name} has joined the topology.`;
}

async function ask({ report, options }: Recovery, change: string): Promise<void> {
  report(change);
  if (!options.yes) await confirm();
}

function isReadOnly(pod: SurveyedPod | undefined): boolean {
  return pod?.volume?.isWritable === false;
}

function findPod(pods: readonly SurveyedPod[], name: string | undefined): SurveyedPod {
  const pod = pods.find((one) => one.name === name);
  if (!pod?.volume) throw new UsageError(`'${name}' is not a reachable server. Use a pod from the table.`);
  return pod;
}

function findCopy(pods: readonly SurveyedPod[], path: string) {
  const copies = pods.flatMap((pod) => (pod.volume?.kept ?? []).map(({ name }) => ({ pod, name })));
  const copy = copies.find(({ pod, name }) => `${pod.name}/${name}` === path);
  if (!copy) throw new UsageError(`There is no kept copy '${path}'. Use POD/NAME, as --check prints it.`);
  return copy;
}
