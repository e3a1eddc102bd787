import agent from 'program:programs/agent/main.ts';
import launch from '../agent/scripts/launch.sh';
import switchover from '../agent/scripts/switchover.sh';

/** The agent's bundled program and the server containers' shell scripts, with their file names in the ConfigMaps. */
export const AGENT_PROGRAM = { file: 'agent.cjs', text: agent } as const;
export const AGENT_SCRIPTS = { 'launch.sh': launch, 'switchover.sh': switchover } as const;
