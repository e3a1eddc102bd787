-- follow.lua: routes connections to the master, based on the roles that the agents report.
--
-- Each agent reports its server's role (`master`, `replica`, `none`, `unsure`) on connect, on every change, and every
-- few seconds. The server that most recently became `master` gets the traffic. Connections to the previous master are
-- closed immediately, so that clients reconnect instead of waiting for a dead node.

-- The port on which each agent reports its server's role.
local PORT = 8380
-- The read timeout for an agent, in seconds: slightly more than twice the interval of its reports.
local SILENT_S = 11
-- The delay before reconnecting to an agent, in milliseconds.
local AGAIN_MS = 500
-- How long a new connection waits if there is no master, in milliseconds.
local WAIT_MS = 1000
-- The bytes that are sent to an agent after connecting. A service mesh forwards nothing until the client has sent
-- enough bytes to rule out TLS and HTTP.
local GREETING = string.rep("\n", 8)

-- Three tables by server name. `said` is the last role other than `unsure`, `heard` is whether the agent is reachable,
-- and `unsure` is whether the agent's last report was `unsure`.
local said, heard, unsure = {}, {}, {}
local master

-- The enabled servers of each backend. HAProxy logs every update, so only changes are applied.
local led = { master = {}, read = {} }
local function lead(backend, name, wanted)
  if (led[backend][name] or false) == wanted then return end
  led[backend][name] = wanted or nil
  local server = core.backends[backend].servers[name]
  if wanted then server:set_ready() else server:set_maint() end
end

-- Updates both backends. Reads go to the master if no replica is available.
local function settle()
  local replicas = 0
  for name in pairs(core.backends.read.servers) do
    if said[name] == "replica" and heard[name] then replicas = replicas + 1 end
  end
  -- Enable servers before disabling others, so that a disconnected client finds a server when it reconnects.
  for _, wanted in ipairs({ true, false }) do
    for name in pairs(core.backends.master.servers) do
      local is_read = replicas == 0 and name == master or said[name] == "replica" and heard[name] == true
      if (name == master) == wanted then lead("master", name, wanted) end
      if is_read == wanted then lead("read", name, wanted) end
    end
  end
end

local function note(name, word)
  heard[name] = true
  if word == "unsure" then
    -- Two `unsure` reports in a row mean that the replica hangs, or has had no master for longer than a failover
    -- takes.
    if unsure[name] and said[name] == "replica" then said[name] = "none" end
    unsure[name] = true
    return settle()
  end
  unsure[name] = false
  -- A repeated `master` report does not replace the current master, because it may come from an isolated old master.
  if word == "master" and (said[name] ~= "master" or not master) then master = name end
  if word ~= "master" and name == master then
    master = nil
    for other, role in pairs(said) do
      if other ~= name and role == "master" and heard[other] then master = other end
    end
  end
  said[name] = word
  settle()
end

local function listen(name, server)
  -- Strip the port, which follows the last colon. An IPv6 address contains colons too.
  local host = string.match(server:get_addr() or "", "^(.+):%d+$")
  if not host then return end
  local agent = core.tcp()
  agent:settimeout(SILENT_S)
  if agent:connect(host, PORT) and agent:send(GREETING) then
    repeat
      local word = agent:receive("*l")
      if word then
        note(name, word)
        -- HAProxy times out a connection on which one side never sends anything.
        agent:send("\n")
      end
    until not word
  end
  agent:close()
end

core.register_task(function()
  for name, server in pairs(core.backends.master.servers) do
    core.register_task(function()
      while true do
        listen(name, server)
        -- While its agent is unreachable, a master keeps its traffic, but a replica is removed from the read backend.
        heard[name] = false
        settle()
        core.msleep(AGAIN_MS)
      end
    end)
  end
end)

-- Hold new connections until a server is available, because a refused client backs off for longer each time.
core.register_action("await", { "tcp-req" }, function(_, backend)
  local waited = 0
  while not next(led[backend]) and waited < WAIT_MS do
    core.msleep(10)
    waited = waited + 10
  end
end, 1)
