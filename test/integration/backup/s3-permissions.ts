// Stands in for IAM in front of an S3 server. The actions are those of AWS' "Required permissions for S3 API operations".

import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request, type Server } from 'node:http';

/** The IAM actions that the manual asks users to allow. */
const ALLOWED: readonly string[] = readFileSync('docs/backups.md', 'utf8').match(/\bs3:[A-Z]\w+/g) ?? [];

const PLAIN_PARAMETERS = /^(x-id|list-type|prefix|delimiter|max-keys|marker|continuation-token|encoding-type)$/;

/** The actions by `METHOD TARGET PARAMETERS`. A request that is not listed needs an action that no page allows. */
const ACTIONS: Readonly<Record<string, string>> = {
  'GET bucket': 's3:ListBucket',
  'HEAD bucket': 's3:ListBucket',
  'PUT bucket': 's3:CreateBucket',
  'GET object': 's3:GetObject',
  'HEAD object': 's3:GetObject',
  'PUT object': 's3:PutObject',
  'POST object uploads': 's3:PutObject',
  'PUT object partNumber uploadId': 's3:PutObject',
  'POST object uploadId': 's3:PutObject',
  'DELETE object': 's3:DeleteObject',
  'DELETE object uploadId': 's3:AbortMultipartUpload',
};

function actionsOf({ method, url = '', headers }: IncomingMessage): string[] {
  const { pathname, searchParams } = new URL(url, 'http://bucket');
  const [bucket, key] = pathname.split('/').slice(1);
  const parameters = [...searchParams.keys()].filter((name) => !PLAIN_PARAMETERS.test(name)).sort();
  const operation = [method, key ? 'object' : bucket ? 'bucket' : 'account', ...parameters].join(' ');
  return [ACTIONS[operation] ?? operation, ...(headers['x-amz-acl'] ? ['s3:PutObjectAcl'] : [])];
}

/** A proxy on loopback that passes on only the requests that the documented permissions allow. */
export class S3Permissions {
  /** The actions of the denied requests. */
  readonly denied: string[] = [];
  /** The actions and sizes of the allowed requests. */
  readonly allowed: { readonly action?: string; readonly bytes: number }[] = [];
  private readonly server: Server;

  constructor(
    private readonly port: number,
    serverPort: number,
  ) {
    this.server = createServer((incoming, response) => {
      const { method, url: path, headers } = incoming;
      const actions = actionsOf(incoming);
      const missing = actions.filter((action) => !ALLOWED.includes(action));
      if (missing.length > 0) {
        this.denied.push(...missing);
        response.writeHead(403).end('<Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>');
        return;
      }
      this.allowed.push({ action: actions[0], bytes: Number(headers['content-length'] ?? 0) });
      const reset = () => void (incoming.socket.destroyed || incoming.socket.resetAndDestroy());
      const outgoing = request({ host: '127.0.0.1', port: serverPort, method, path, headers, agent: false }, (reply) =>
        reply.on('error', reset).pipe(response.writeHead(reply.statusCode ?? 500, reply.headers)),
      );
      response.on('close', () => outgoing.destroy());
      incoming.pipe(outgoing.on('error', reset));
    });
    // Closing an idle connection could race with the next request, which the tests' rclone does not retry.
    this.server.keepAliveTimeout = 0;
    this.server.listen(this.port, '127.0.0.1');
  }

  close(): void {
    this.server.close().closeAllConnections();
  }
}
