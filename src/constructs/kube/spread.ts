/** How strictly pods are spread across nodes or zones. */
export enum Spread {
  /** A pod stays pending if it would otherwise share a node, or make the distribution across zones uneven. */
  REQUIRED = 'required',
  /** Pods may share a node or a zone if there are too few nodes or zones, as in a one-node test cluster. */
  PREFERRED = 'preferred',
}

/** Options for spreading pods across nodes and zones. */
export interface SpreadOptions {
  /**
   * Whether pods of the same kind, such as servers, must run on different nodes, or whether that is only preferred.
   * @default Spread.REQUIRED
   */
  readonly nodes: Spread;
  /**
   * Whether pods of the same kind, such as servers, must be spread evenly across zones, or whether that is only
   * preferred.
   * @default Spread.PREFERRED
   */
  readonly zones: Spread;
}
