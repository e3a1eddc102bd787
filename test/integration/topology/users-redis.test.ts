// @module-tag long
import { Engine } from '../../../src/contract/engine/engine.js';
import { passwords, rights } from './support/users-promises.js';

rights(Engine.redis());
passwords();
