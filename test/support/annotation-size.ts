/** The API server's limit for all annotations of an object (`TotalAnnotationSizeLimitB`). */
export const MAX_ANNOTATION_BYTES = 256 * 1024;

/** The size of an object's annotations after `kubectl apply` has added its copy of the object to them. */
export function appliedAnnotationBytes(object: { readonly metadata?: { readonly annotations?: object } }): number {
  // Go escapes each of these characters as six bytes.
  const copy = `${JSON.stringify(object).replaceAll(/[<>&]/g, '\\u0000')}\n`;
  const annotations = { ...object.metadata?.annotations, 'kubectl.kubernetes.io/last-applied-configuration': copy };
  return Buffer.byteLength(Object.entries(annotations).flat().join(''));
}
