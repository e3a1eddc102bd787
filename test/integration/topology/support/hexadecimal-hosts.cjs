// Node.js refuses to match a rehearsal's host names, such as 0x7f.64.0.1, with a certificate, because they are IP addresses
// in an unusual form. This file renames the host and the certificate's names alike, so that the check still applies.
const tls = process.getBuiltinModule('node:tls');

const { checkServerIdentity } = tls;
const renamed = (text) => text?.replace(/\b0x7f\.(\d+)\.(\d+)\.(\d+)\b/g, 'pod-$1-$2-$3.test');

tls.checkServerIdentity = (host, certificate) =>
  checkServerIdentity(renamed(host), { ...certificate, subjectaltname: renamed(certificate.subjectaltname) });
