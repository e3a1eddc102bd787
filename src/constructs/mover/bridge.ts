import program from 'program:programs/bridge/main.ts';
import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { BRIDGE_PROGRAM } from '../../contract/paths.js';
import { BRIDGE_PORT, BRIDGE_STATUS_PORT } from '../../contract/ports.js';
import { addClientService, type ServiceOptions } from '../access/services.js';
import type { NetworkPeer } from '../kube/objects.js';
import type { Listener } from '../network/exposure.js';
import { type CertificateReference, ExternalRedis, type PasswordReference } from './external-redis.js';
import { addFeederDeployment, type FeederProps } from './feeder-deployment.js';

/** The ports of the bridge, the pod that connects the two sites of an active-standby pair. */
export const BRIDGE_LISTENERS: readonly Listener[] = [
  { port: BRIDGE_STATUS_PORT, audience: ['metrics'] },
  { port: BRIDGE_PORT, audience: ['other-site'] },
];

export interface BridgeDeploymentProps extends Omit<FeederProps, 'external'> {
  readonly otherSite: OtherSite;
}

/**
 * The pod and the Service that connect the two sites of an active-standby pair. On the active site, the pod reads the
 * replication stream from a replica, and forwards it to the standby. On the standby, the pod acts as the master of
 * the head. The pod has no state of its own, so it can be deleted at any time.
 */
export class BridgeDeployment extends Construct {
  constructor(scope: Construct, id: string, props: BridgeDeploymentProps) {
    super(scope, id);
    const { server, password = props.secrets.servers, tls, service = {} } = props.otherSite;
    const name = new Names(props.topology).bridge;
    const external = ExternalRedis.server(server, {
      password: password && { secret: password.name, key: password.key },
      tls: tls && { secret: tls.name, keys: tls.keys },
    });
    addFeederDeployment(
      this,
      { ...props, external },
      {
        component: 'bridge',
        name,
        program: { path: BRIDGE_PROGRAM, text: program },
        statusPort: BRIDGE_STATUS_PORT,
        ports: [{ name: 'site', containerPort: BRIDGE_PORT }],
        variables: {
          BRIDGE_PORT,
          ...(tls && { EXTERNAL_TLS_NAME: tls.serverName ?? name }),
          ...(props.tls?.clients === 'required' && { REQUIRE_CLIENT_CERTIFICATE: 'yes' }),
        },
      },
    );
    const port = { name: 'site', port: BRIDGE_PORT, targetPort: 'site' };
    addClientService(new Construct(this, 'Service'), { ...props, name, service }, port, 'bridge');
  }
}

/** The certificates for connecting to the other site. */
export interface OtherSiteTls extends CertificateReference {
  /** The name that the other site's certificate must contain. @default - `<name>-bridge`, the name of the Service */
  readonly serverName?: string;
}

/** The connection to the other site: the second topology of an active-standby pair, usually in another cluster. */
export interface OtherSite {
  /** The address of the other site's Service `<name>-bridge`, as `host` or `host:port`. The default port is 8390. */
  readonly server: string;
  /** The Secret that holds the password of the other site's topology. @default - this topology's password */
  readonly password?: PasswordReference;
  /** Connects to the other site with TLS. Set it if the other site has `tls`. @default - no encryption */
  readonly tls?: OtherSiteTls;
  /**
   * Settings of this site's Service `<name>-bridge`, which the other site connects to.
   * @default - a ClusterIP Service
   */
  readonly service?: ServiceOptions;
  /**
   * The NetworkPolicy peers that may connect to this site's Service `<name>-bridge`.
   * @default - any address may connect, but must have the password
   */
  readonly from?: readonly NetworkPeer[];
}
