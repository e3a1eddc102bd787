// Preloaded into the gateways of a rehearsal whose engine has no WAITAOF.

import { emulateWaitAof } from './wait-aof.js';

emulateWaitAof();
