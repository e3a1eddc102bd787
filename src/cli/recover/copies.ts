import type { CopySummary, LaterWrites, VolumeSummary } from '../../contract/recovery.js';

/** One server's pod. It has a `problem` instead of a `volume` if the volume could not be read. */
export interface SurveyedPod {
  readonly name: string;
  readonly volume?: VolumeSummary;
  readonly problem?: string;
  /** The writes that follow the end of each other pod's data, by that pod's name. They are counted only in a damaged copy. */
  readonly laterWrites?: Readonly<Record<string, LaterWrites | undefined>>;
}

/** The data on one pod's volume. */
export interface Copy extends CopySummary {
  readonly pod: SurveyedPod;
}

/** Names the pods whose volumes could not be read. The result is empty if there are none. */
export function missingPods(pods: readonly SurveyedPod[]): string {
  return pods.flatMap(({ name, volume }) => (volume ? [] : name)).join(' and ');
}

/** Returns the copies of this topology's data. There are none if it is unclear which volumes are foreign. */
export function ownCopies(pods: readonly SurveyedPod[]): Copy[] {
  const copies = pods.flatMap((pod) => (pod.volume?.data ? [{ pod, ...pod.volume.data }] : []));
  const known = copies.flatMap(({ lineage }) => lineage ?? []);
  const common = known.find((one) => known.filter((other) => other === one).length > known.length / 2);
  return copies.filter(({ lineage = common }) => lineage === common && (common !== undefined || known.length === 0));
}
