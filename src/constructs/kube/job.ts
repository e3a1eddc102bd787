/**
 * The `podFailurePolicy` of Jobs. A pod that was evicted or preempted has not failed at its task, so it is replaced
 * without counting towards `backoffLimit`.
 */
export const IGNORE_DISRUPTIONS = {
  rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }],
};
