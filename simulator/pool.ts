import { parentPort, Worker, workerData } from 'node:worker_threads';

/** The `workerData` that identifies this pool's threads, as opposed to a test runner's worker threads. */
const WORKER_MARK = 'simulator';
/**
 * The V8 heap limits of each thread. A simulation allocates mostly short-lived objects, so a larger young generation
 * saves about 10 % of its CPU time.
 */
const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 128 };

/**
 * Runs tasks in worker threads, and passes each result to `onResult` as it arrives.
 * @param program the script of each thread, which must call `serveTasks()`
 */
export async function runInThreads<Result>(
  program: string,
  threads: number,
  tasks: readonly object[],
  onResult: (result: Result) => void,
): Promise<void> {
  let next = 0;
  const runThread = () =>
    new Promise<void>((resolve, reject) => {
      const worker = new Worker(program, { workerData: WORKER_MARK, resourceLimits: RESOURCE_LIMITS });
      const sendTask = () => worker.postMessage(tasks[next++] ?? 'end');
      worker.on('message', (result: Result) => {
        onResult(result);
        sendTask();
      });
      worker.on('error', reject);
      worker.on('exit', () => resolve());
      sendTask();
    });
  await Promise.all(Array.from({ length: Math.min(threads, tasks.length) }, runThread));
}

/** Runs the tasks that `runInThreads()` sends to this thread. Returns false if this is not a thread of the pool. */
export function serveTasks<Task>(run: (task: Task) => unknown): boolean {
  const port = parentPort;
  if (port === null || workerData !== WORKER_MARK) return false;
  port.on('message', (task: Task | 'end') => (task === 'end' ? port.close() : port.postMessage(run(task))));
  return true;
}
