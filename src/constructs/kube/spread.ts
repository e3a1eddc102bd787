/** The strictness with which pods are spread across nodes or zones. */
export enum Spread {
  /** A pod stays pending if it would otherwise share a node, or make the distribution across zones uneven. */
  REQUIRED = 'required',
  /** Pods may share a node or a zone if there are too few nodes or zones, as in a one-node test cluster. */
  PREFERRED = 'preferred',
}

/** The spreading of pods across nodes and across zones. */
export interface SpreadOptions {
  /**
   * Whether running pods of the same kind, such as servers, on different nodes is required or only preferred.
   * @default Spread.REQUIRED
   */
  readonly nodes: Spread;
  /**
   * Whether spreading pods of the same kind, such as servers, evenly across zones is required or only preferred.
   * @default Spread.PREFERRED
   */
  readonly zones: Spread;
}
